"""Makes a masked, plain copy of each text in a bundle, as `redact` would write it; tools read nothing else.

All files are searched for secrets before the first is copied, so a secret that one file names is masked in all.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

from collectors.redaction.clean_bundle import BundleCleaner
from collectors.redaction.detect import MASK, PRIVATE_KEY, Secret
from collectors.redaction.mask_file import BLOCK, Redactor
from collectors.redaction.pseudonyms import CERTIFICATE, Pseudonyms
from collectors.redaction.source_files import Unreadable, files_of
from ha_report.cluster.model.core import EMPTY_FILE, WRITTEN_BY_HA_REPORT, InputFile
from ha_report.files.compression import DECOMPRESSION_ERRORS, is_compressed, open_decompressed
from ha_report.files.destination import create_private_file
from ha_report.logs.reader.text_file import LONGEST_LINE, TextFile, pages_of
from parsers.file_kinds import recognise_file
from parsers.source_files import FoundFile


class LineKeepingRedactor(Redactor):
    """Keeps the newlines of a masked private key, so that later lines keep the numbers that reports cite."""

    def find_and_remember(self, text: bytes) -> list[Secret]:
        """Return the secrets in a text, with private keys relabelled so that they are masked like ordinary secrets."""
        return [
            secret._replace(name="key") if secret.name == PRIVATE_KEY else secret
            for secret in super().find_and_remember(text)
        ]


class LineKeepingPseudonyms(Pseudonyms):
    """Keeps the newlines of a masked certificate, so that line numbers do not change."""

    def pseudonymise(self, text: bytes) -> bytes:
        """Return `text` with pseudonyms, and with as many lines as before."""
        return super().pseudonymise(CERTIFICATE.sub(_mask_certificate_body, text))


def _mask_certificate_body(match: re.Match[bytes]) -> bytes:
    return match[1] + MASK + b"\n" * match.string.count(b"\n", match.end(1), match.start(2)) + match[2]


class _Text(NamedTuple):
    """A file, and the path of its unmasked text."""

    file: TextFile
    path: Path


def masked_copies(
    roots: Sequence[tuple[Path, str]], inputs: Mapping[str, InputFile], cleaner: BundleCleaner, encoding: str | None
) -> list[TextFile]:
    """Return the files below `roots` (pairs of path and name prefix), with contents masked but names not yet."""
    files: dict[Path, TextFile] = {}  # by resolved path
    links: list[tuple[TextFile, Path]] = []
    texts: list[_Text] = []
    for number, (path, name, root) in enumerate(_all_files(roots)):
        entry = inputs.get(name, InputFile(name))
        file = TextFile(name, entry.node, entry.format, remarks=[])
        if entry.is_cut_off:
            file.remarks.append("truncated")
        if path != root and path.is_symlink():
            links.append((file, path))
        elif entry.skipped != WRITTEN_BY_HA_REPORT and files.setdefault(path.resolve(), file) is file:
            texts += _scan_for_secrets(file, path, cleaner, cleaner.scratch / f"plain-{number}", encoding)
    for number, text in enumerate(texts):
        _write_masked_copy(text, cleaner, cleaner.scratch / f"masked-{number}")
    return [*files.values(), *(_resolve_link(file, path, files) for file, path in links)]


def _all_files(roots: Sequence[tuple[Path, str]]) -> Iterator[tuple[Path, str, Path]]:
    for root, label in roots:
        for path, name in files_of(root):
            shown_name = str(Path(label, name)) if root.is_dir() else label or str(root)
            yield path, shown_name, root


def _scan_for_secrets(
    file: TextFile, path: Path, cleaner: BundleCleaner, folder: Path, encoding: str | None
) -> list[_Text]:
    """Learn the secrets and names in a file, and return its text if it has one."""
    recognised = recognise_file(FoundFile(path, file.name), folder, converts_journals=False, encoding=encoding)
    if recognised.restored:
        file.line_map = recognised.restored.lines if recognised.restored.lines.is_needed else None
        file.remarks.append(f"plain text, restored from {', '.join(recognised.restored.forms) or 'another encoding'}")
        if recognised.restored.size.damage:
            file.remarks.append(f"damaged: {recognised.restored.size.damage}")
    text = recognised.found.path
    if recognised.head:
        text = _decompress(file, text, cleaner, folder.with_suffix(".unpacked"))
    elif recognised.input.skipped not in (None, EMPTY_FILE):
        file.is_text = False
        file.remarks.append(str(recognised.input.skipped))
    forms = (path, text) if recognised.restored else (text,)
    for form in dict.fromkeys(forms):
        cleaner.learn_names(form, file.name)
        cleaner.learn_secrets(form, file.name)
    return [_Text(file, text)] if recognised.head else []


def _decompress(file: TextFile, path: Path, cleaner: BundleCleaner, target: Path) -> Path:
    """Return the path of a decompressed file; a damaged or oversized one is truncated."""
    if not is_compressed(path):
        return path
    limits = cleaner.limits
    max_bytes = min(limits.total_bytes, max(limits.ratio_from_bytes, path.stat().st_size * limits.ratio))
    with create_private_file(target) as plain:
        plain.writelines(_decompressed_blocks(file, path, max_bytes))
    return target


def _decompressed_blocks(file: TextFile, path: Path, max_bytes: int) -> Iterator[bytes]:
    try:
        with open_decompressed(path) as packed:
            while block := packed.read1(BLOCK):
                if (max_bytes := max_bytes - len(block)) < 0:
                    file.remarks.append("cut off: it unpacks to more than --unpack-limit allows")
                    return
                yield block
    except DECOMPRESSION_ERRORS as problem:
        file.remarks.append(f"damaged, and the rest is unreadable: {problem}")


def _write_masked_copy(text: _Text, cleaner: BundleCleaner, target: Path) -> None:
    file = text.file
    problem = cleaner.left_out.get(file.name)
    try:
        if problem is None:
            cleaner.copy_file(text.path, target, file.name)
            file.pages = list(pages_of(target))
    except Unreadable as unreadable:
        problem = str(unreadable)
    if problem:
        file.is_text = False
        file.remarks.append(problem)
    if file.pages and sum(page.size for page in file.pages) < target.stat().st_size:
        file.remarks.append(f"lines are cut after about {LONGEST_LINE:,} bytes")
    if text.path.is_relative_to(cleaner.scratch):
        text.path.unlink()


def _resolve_link(link: TextFile, path: Path, files: Mapping[Path, TextFile]) -> TextFile:
    """Resolve a symlink to another file of the bundle; the link itself is never opened."""
    try:
        target = files.get(path.resolve())
    except OSError:
        target = None
    if target is None:
        return TextFile(link.name, link.node, remarks=["a link that leads to no file of the bundle"], is_text=False)
    remarks = [f"a link to {target.name}", *target.remarks]
    return TextFile(
        link.name,
        link.node,
        target.format,
        target.pages,
        remarks=remarks,
        line_map=target.line_map,
        link_target=target,
        is_text=target.is_text,
    )
