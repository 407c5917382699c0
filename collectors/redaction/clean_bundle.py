"""Redacts an existing bundle from any collector: scans all files for secrets, then writes masked copies."""

import itertools
import json
import os
import tempfile
from collections import Counter, deque
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any

from collectors.archives import pack
from collectors.archives.limits import LIMITS, UnpackLimits
from collectors.archives.recognise import is_archive_file
from collectors.archives.safe_members import UnpackResult
from collectors.archives.unpack import unpack
from collectors.redaction import compressed_files
from collectors.redaction.block_reader import reader
from collectors.redaction.check.finished_files import FOUND_BY_CHECK, FinalCheck, count_in
from collectors.redaction.check.searches import NameSearch, SecretSearch
from collectors.redaction.file_forms import FileForm, FormReader, notes_on
from collectors.redaction.found_names import FoundNames, names_in
from collectors.redaction.hold_until_masked import BlockStore
from collectors.redaction.mask_file import BLOCK, Read, Redactor
from collectors.redaction.originals import original_names, original_secrets
from collectors.redaction.patterns.keys_and_settings import SECRET_FILES
from collectors.redaction.patterns.typed_commands import TYPED_ARGUMENTS
from collectors.redaction.pseudonyms import SCANNED_BYTES, Pseudonyms
from collectors.redaction.repeated_cibs import RepeatedCibs
from collectors.redaction.repeated_elements import RepeatedElements, is_scheduler_input
from collectors.redaction.settings.sections import Sections, has_configuration
from collectors.redaction.settings.shapes import KnownNames
from collectors.redaction.shared_renaming import SharedRenaming, shared_renaming
from collectors.redaction.source_files import UNREADABLE, Unreadable, files_of, head_of, raw_blocks, unreadable_reason
from ha_report.common.workers import Workers
from ha_report.files import bundle_format
from ha_report.files.compression import DECOMPRESSION_ERRORS, compression_of, open_decompressed
from ha_report.files.destination import REPORT_FILES, write_private

RECORD = "redaction.json"
EARLIER_REPORT = "an earlier report: generate it again"  # why a file is left out
SCHEMA = "ha-report-redaction/1"
MAX_NESTING_DEPTH = 2  # archives inside one another
UNSUPPORTED_ARCHIVES = (b"PK\x03\x04", b"7z\xbc\xaf", b"Rar!", b"\xed\xab\xee\xdb")  # zip, 7z, rar, rpm


@dataclass
class BundleCleaner:
    """Writes a redacted copy of one bundle."""

    redactor: Redactor
    pseudonyms: Pseudonyms | None
    scratch: Path
    limits: UnpackLimits = LIMITS
    read_form: FormReader = field(default=lambda _path, _into: None)  # by default, all files are taken for plain text
    jobs: int = 1  # processes that may share the work
    checks_names: bool = True  # `share` replaces more words afterwards, and checks then
    is_only_copy: bool = False  # it cannot be refused, so it loses the lines whose secrets cannot be masked
    is_interim: bool = False  # the copy is rewritten, so zstd stands in for bzip2, which is a hundred times as slow
    searched_bytes: int = 0  # how much text has been searched for names
    real_names: NameSearch | None = None  # what the check has searched the copy for
    check: FinalCheck = field(default_factory=FinalCheck)
    redacted: dict[str, Counter[str]] = field(default_factory=dict)  # file -> name -> how often
    left_out: dict[str, str] = field(default_factory=dict)  # file -> why
    ours: bool = False  # whether ha-report made it: then its manifest is updated
    _nested: dict[Path, Path] = field(default_factory=dict)  # archive -> where it is unpacked
    _forms: dict[str, FileForm] = field(default_factory=dict)  # of the files that are not plain text
    _copies: dict[str, tuple[Path, Path]] = field(default_factory=dict)  # file -> the original and its copy
    _to_pack: list[tuple[Path, Path, str | None]] = field(default_factory=list)  # folder, archive and compression
    _numbers: Iterator[int] = field(default_factory=itertools.count)  # for unique names in `scratch`
    _unreadable: set[Path] = field(default_factory=set)  # files that could not be read, and are left out
    _without_secrets: set[Path] = field(default_factory=set)  # files without secrets by name or pattern
    _name_search: Workers[bytes, FoundNames] = field(default_factory=lambda: Workers(names_in, 1))
    _renaming: SharedRenaming | None = None
    _searched_elements: RepeatedElements = field(default_factory=RepeatedElements)  # of scheduler inputs, for names
    _meant_for_bzip2: set[Path] = field(default_factory=set)  # in an interim copy
    _cibs: RepeatedCibs = field(default_factory=RepeatedCibs)
    _repeats: dict[str, str] = field(default_factory=dict)  # file -> an earlier one with the same content

    def clean(self, source: Path, into: Path, before_writing: Callable[[], object] = lambda: None) -> None:
        """Copy `source`, a directory or a single file, into the directory `into` with secrets masked.

        redaction.json records what was masked.  `before_writing` is called once all names and secrets are known.
        """
        self.ours = bundle_format.is_bundle(source)
        if self.ours:
            self.learn_names(source / bundle_format.MANIFEST, bundle_format.MANIFEST)
        with self.searching_in_parallel():
            self.learn(source, "", 0)
        before_writing()
        self._write_all(source, into)
        self._check_copies()
        for folder, archive, compression in self._to_pack:
            pack.pack_folder(folder, archive, compression)
        if self.ours:
            self.write_manifest(source, into)
        self._write_record(into)

    def _write_record(self, into: Path) -> None:
        """Write redaction.json: what was masked in each file, and what was left out."""
        redacted = [
            {"file": self.pseudonymised(file), "name": name, "count": count}
            for file, counts in sorted(self.redacted.items())
            for name, count in sorted(self.pseudonymised_counts(counts).items())
        ]
        left_out = {self.pseudonymised(file): self.pseudonymised(why) for file, why in sorted(self.left_out.items())}
        record = {"schema": SCHEMA, "redacted": redacted, "left_out": left_out}
        write_private(into / RECORD, json.dumps(record, indent=1) + "\n")

    @contextmanager
    def searching_in_parallel(self) -> Iterator[None]:
        """Let other processes search for names, which are then only known at the end of the context."""
        serial = self._name_search
        try:
            with Workers(names_in, self.jobs) as self._name_search:
                yield
        finally:
            self._name_search = serial

    def _write_all(self, source: Path, into: Path) -> None:
        with ExitStack() as stack:
            if self.pseudonyms and self.jobs > 1:
                self._renaming = stack.enter_context(shared_renaming(self.pseudonyms, self.jobs, self.searched_bytes))
            self.write(source, into, "")
        self._renaming = None

    def _finish_earlier_files(self) -> None:
        if self._renaming:
            self._renaming.workers.wait()

    def _check_copies(self) -> None:
        """Run the final check on the copies.

        If the form of a file has hidden a secret or a name from the masking, its plain text is copied instead.
        """
        known = self.redactor.known
        copies = {file: copy for file, (_, copy) in self._copies.items()}
        secrets, names = SecretSearch(original_secrets(known)), original_names(self.pseudonyms)
        self.real_names = names
        for file, form in self._forms.items():
            has_kept_its_form = form.text and not form.is_opaque and file in copies
            if has_kept_its_form and self._hides(copies[file], secrets, names):
                self._forms[file] = form._replace(is_opaque=True)
                original, copy = self._copies[file]
                copy.unlink()
                self._copy(original, copy, file)
        self.check.check_configurations(copies)
        if self.check.found_values:
            secrets = SecretSearch(original_secrets(known, self.check.found_values))
        self.check.check_texts(copies, secrets, names if self.checks_names else None)
        if self.is_only_copy:
            self.check.leave_out_secrets(copies, secrets)
        for file, count in self.check.masked.items():
            self.redacted.setdefault(file, Counter())[FOUND_BY_CHECK] += count

    def _hides(self, copy: Path, *searches: SecretSearch | NameSearch | None) -> bool:
        """Return whether the text of a copy has a secret or a name that its bytes do not show."""
        with tempfile.TemporaryDirectory(dir=self.scratch) as folder:
            form = self.read_form(copy, Path(folder, "text"))
            if form is None or form.text is None:
                return False
            finds: list[Callable[[bytes], Any]] = [search.spans_in for search in searches if search]
            if self.pseudonyms:
                finds.append(self.pseudonyms.hidden_words.spans_in)
            return any(count_in(form.text, find) > count_in(copy, find) for find in finds)

    @property
    def excluded_files(self) -> tuple[str, ...]:
        """The top-level files that are not copied: reports and generated records."""
        if self.ours:
            return (*REPORT_FILES, RECORD, bundle_format.MANIFEST)
        return (*REPORT_FILES, RECORD)

    def write_manifest(self, source: Path, into: Path) -> None:
        """Write the manifest of a bundle of ha-report: the sizes and hashes of its files now, and what was masked."""
        manifest = json.loads((source / bundle_format.MANIFEST).read_text("utf-8"))
        for node in manifest["nodes"]:
            for item in node["items"]:
                name = f"{node['name']}/{item['name']}"
                counts = Counter(item["redacted"])
                for file, more in self.redacted.items():
                    if file == name or (name.endswith("/") and file.startswith(name)):
                        counts.update(more)
                item["redacted"] = dict(self.pseudonymised_counts(counts))
                path = into / self.pseudonymised(name)
                if path.is_file():
                    item["bytes"], item["sha256"] = path.stat().st_size, bundle_format.sha256_of([path])
        write_private(into / bundle_format.MANIFEST, json.dumps(self.masked_json(manifest), indent=1) + "\n")

    def pseudonymised_counts(self, counts: Counter[str]) -> Counter[str]:
        """Return how often each secret was masked.  Its name can be the ID of a parameter, which names its resource."""
        renamed: Counter[str] = Counter()
        for name, count in counts.items():
            renamed[self.pseudonymised(name)] += count
        return renamed

    def masked_json(self, value: Any) -> Any:
        """Return JSON data with its texts masked and pseudonyms put in."""
        if isinstance(value, str):
            return self.pseudonymised(self.redactor.mask_text(value))
        if isinstance(value, list):
            return [self.masked_json(member) for member in value]
        if isinstance(value, dict):
            return {key: self.masked_json(member) for key, member in value.items()}
        return value

    def learn(self, source: Path, prefix: str, depth: int) -> None:
        """Search all files below `source` for secrets and names."""

        def leave_out(name: str, why: str) -> None:
            self.left_out[prefix + name] = why

        for path, name in files_of(source, on_error=leave_out):
            file = prefix + name
            if path.is_symlink() or (not prefix and name in self.excluded_files):
                continue
            is_archive = False
            with self.recording_read_errors(path, file):
                is_archive = not head_of(path).startswith(UNSUPPORTED_ARCHIVES) and is_archive_file(path)
            if is_archive:
                self.learn_archive(path, file, depth)
            elif path not in self._unreadable:
                self._learn_file(path, file)

    def _learn_file(self, path: Path, file: str) -> None:
        """Search a file, and also its plain text if it has another form."""
        form = None
        with self.recording_read_errors(path, file):
            if not SECRET_FILES.fullmatch(path.name) and not head_of(path).startswith(UNSUPPORTED_ARCHIVES):
                form = self.read_form(path, self.scratch / f"text-{next(self._numbers)}")
            if form is None and (first := self._cibs.first_like(path, file)):
                self._repeats[file] = first
        if form and form.text and not form.is_opaque and has_configuration(file, b""):
            form = None  # the syntax of a configuration can be mistaken for another form
        if form:
            self._forms[file] = form
        plain_text = form.text if form else None
        is_opaque = form is not None and form.is_opaque
        typed_in_text = 0  # how many arguments of typed commands are masked in the plain text
        if plain_text:
            self.learn_names(plain_text, file)
            typed_in_text = self.learn_secrets(plain_text, file)[TYPED_ARGUMENTS]
        if not is_opaque and file not in self._repeats:
            self.learn_names(path, file)
        if is_opaque and not plain_text:
            return
        # Search the file itself as well: its plain text lacks the markup, which may label a secret.
        typed_in_file = self.learn_secrets(path, file)[TYPED_ARGUMENTS]
        if form and typed_in_file < typed_in_text:
            # The markup hides a prompt.  The final check does not look for plain words, so copy only the plain text.
            self._forms[file] = form._replace(is_opaque=True)

    @contextmanager
    def recording_read_errors(self, path: Path, file: str) -> Iterator[None]:
        """Leave out a file that the disk fails to read, as its secrets are unknown; a damaged one is read up to the damage."""
        try:
            yield
        except DECOMPRESSION_ERRORS as error:
            if isinstance(error, OSError) and error.errno:
                self.left_out[file] = unreadable_reason(error)
                self._unreadable.add(path)

    @property
    def unread(self) -> bool:
        """Whether the disk failed to read any file."""
        return any(why.startswith(UNREADABLE) for why in self.left_out.values())

    @property
    def is_partial(self) -> bool:
        """Whether anything is left out other than earlier reports and forms without text, such as images."""
        for file, why in self.left_out.items():
            form = self._forms.get(file)
            is_form_without_text = form is not None and not form.text and why == form.name
            if why != EARLIER_REPORT and not is_form_without_text:
                return True
        return False

    def learn_secrets(self, path: Path, file: str) -> Counter[str]:
        """Scan an ordinary file for secrets, and return how many of each kind it has."""
        counts: Counter[str] = Counter()
        with self.recording_read_errors(path, file), open_decompressed(path) as plain:
            blocks = self.redactor.first_pass(file, plain.read, counts)
            if not self.pseudonyms:  # with pseudonyms, all digests are replaced, so none has to be learnt
                blocks = self.redactor.digests.learn_from(file, blocks)
            deque(blocks, maxlen=0)  # run the search, and discard the masked text
            if not counts:
                self._without_secrets.add(path)
        return counts

    def learn_names(self, path: Path, file: str) -> None:
        """Read a file for hosts, users and networks, if they get pseudonyms."""
        if (pseudonyms := self.pseudonyms) is None:
            return

        def learn_block(head: bytes, configurations: list[bytes], found: FoundNames) -> None:
            pseudonyms.learn(file, head)
            for configuration in configurations:
                pseudonyms.learn_configuration(configuration)
            pseudonyms.learn_found(found)

        with self.recording_read_errors(path, file), open_decompressed(path) as plain:
            head = text = plain.read(SCANNED_BYTES)
            sections = Sections(text, KnownNames()) if has_configuration(file, text) else None
            if is_scheduler_input(file):
                whole = text + plain.read(BLOCK)
                text = self._searched_elements.without_repeats(whole)
                self.searched_bytes += len(whole) - len(text)  # the later passes read all
            while text:
                text += plain.readline(BLOCK)  # complete the last line
                spans = sections.within(text.decode("latin-1")) if sections else ()
                configurations = [text[begin:end] for _, begin, end in spans]
                self.searched_bytes += len(text)
                self._name_search.put(text, len(text), partial(learn_block, head, configurations))
                head = b""  # only the first block is searched for nodes
                text = plain.read(BLOCK)

    def learn_archive(self, path: Path, file: str, depth: int) -> None:
        """Unpack an archive that is in the bundle, and search its files."""
        if depth >= MAX_NESTING_DEPTH:
            self.left_out[file] = f"an archive inside {MAX_NESTING_DEPTH} others"
            self._unreadable.add(path)
            return
        into = Path(tempfile.mkdtemp(dir=self.scratch))
        with self.recording_read_errors(path, file):
            result = unpack(path, into, self.limits)
            self._nested[path] = into
        if path in self._nested:
            self.note_losses(result, file, f"{file}/")
            self.learn(into, f"{file}/", depth + 1)

    def note_losses(self, result: UnpackResult, archive: str, prefix: str) -> None:
        """Record the members of an archive that could not be unpacked, named with `prefix`."""
        self.left_out |= {prefix + refusal.name: refusal.why for refusal in result.refused}
        if result.damage:
            self.left_out[archive] = f"a part: {result.damage}"

    def write(self, source: Path, into: Path, prefix: str) -> None:
        """Write redacted copies of all files under `source`."""
        into.mkdir(mode=0o700, parents=True, exist_ok=True)
        for path, name in files_of(source):
            file, target = prefix + name, into / self.pseudonymised(name)
            if not prefix and name in self.excluded_files:
                if name in REPORT_FILES:
                    self.left_out[file] = EARLIER_REPORT
            elif path.is_symlink():
                self.copy_link(path, source, target, file)
            elif path in self._nested:
                self.pack(path, target, file)
            elif path not in self._unreadable:
                self._copy(path, target, file)

    def _copy(self, path: Path, target: Path, file: str) -> None:
        """Write the copy of a file or of its text, or note why there is none."""
        form = self._forms.get(file)
        try:
            if (first := self._repeats.get(file)) and first in self._copies:
                self._repeat_copy(first, target, file, path.stat().st_mtime)
            elif not (form and form.is_opaque):
                self.copy_file(path, target, file)
            elif form.text:
                self.copy_file(form.text, target, file, compression_of(head_of(path)))
                if form.damage:
                    self.left_out[file] = f"a part: {form.damage}"
            else:
                self.left_out[file] = form.name
                return
            self._copies[file] = path, target
        except Unreadable as problem:
            self._finish_earlier_files()
            target.unlink(missing_ok=True)
            self.left_out[file] = str(problem)

    def _repeat_copy(self, first: str, target: Path, file: str, mtime: float) -> None:
        """Write the copy of the file `first` again, as the `target` of `file`."""
        self._finish_earlier_files()
        compressed_files.write(target, raw_blocks(self._copies[first][1]), mtime)
        if first in self.redacted:
            self.redacted[file] = self.redacted[first].copy()

    def warnings(self) -> list[str]:
        """Return what the user should know about the masking and the hidden words, once the copy is written."""
        hidden = self.pseudonyms.hidden_words.warnings() if self.pseudonyms else ()
        return [*self.redactor.warnings, *hidden, *notes_on(self._forms), *self.check.warnings()]

    def pseudonymised(self, name: str) -> str:
        """Return the name for a file or a directory, with pseudonyms for the hosts in it."""
        if self.pseudonyms is None:
            return name
        return self.pseudonyms.pseudonymise(name.encode("utf-8", "surrogateescape")).decode("utf-8", "replace")

    def copy_link(self, path: Path, source: Path, target: Path, file: str) -> None:
        """Recreate a symbolic link, if it stays inside the bundle."""
        link_target = str(path.readlink())
        end = Path(os.path.realpath(path))
        if not end.is_relative_to(source.resolve()) or not end.exists() or Path(link_target).is_absolute():
            self.left_out[file] = "a link that points outside the bundle"
            return
        target.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        target.symlink_to(self.pseudonymised(link_target))

    def pack(self, path: Path, target: Path, file: str) -> None:
        """Write the redacted contents of a nested archive, which `clean` packs once they are checked."""
        clean = Path(tempfile.mkdtemp(dir=self.scratch), "clean")
        self.write(self._nested[path], clean, f"{file}/")
        target.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        self._to_pack.append((clean, target, compression_of(head_of(path))))

    def copy_file(self, path: Path, target: Path, file: str, compression: str | None = None) -> None:
        """Write a file without its secrets, compressed as before or with `compression`; a damaged one up to the damage."""
        counts: Counter[str] = Counter()
        blocks = raw_blocks(path)
        head = next(blocks, b"")
        if head.startswith(UNSUPPORTED_ARCHIVES):
            raise Unreadable("an archive in an unsupported format")
        read, mtime = reader(itertools.chain([head], blocks)), path.stat().st_mtime
        if compression_of(head):
            counts = self._copy_compressed(read, target, file, mtime, has_secrets=path not in self._without_secrets)
        else:
            if path not in self._without_secrets:
                read = reader(self.redactor.first_pass(file, read, counts))
            if self._renaming and not compression:
                append = compressed_files.new_file(target, mtime)
                for block in self.redactor.last_pass(file, read, counts, _renamed_later):
                    self._renaming.put(block, append)
            else:
                masked = self.redactor.last_pass(file, read, counts, self._renaming_here())
                compressed_files.write(target, masked, mtime, compression)
        if counts:
            self.redacted[file] = counts

    def _copy_compressed(self, read: Read, target: Path, file: str, mtime: float, *, has_secrets: bool) -> Counter[str]:
        with closing(BlockStore(self.scratch)) as store:
            received = compressed_files.receive(
                self.redactor, store, file, read, mtime, needs_search=has_secrets, learns_digests=not self.pseudonyms
            )
            if self.is_interim and self.pseudonyms and received.compression == "bzip2" and not self._nested:
                received.compression = "zstd"
                self._meant_for_bzip2.add(target)
            if self._renaming and received.plain.size <= BLOCK:  # such as a scheduler's input
                plain = reader(received.plain.take())
                text = b"".join(self.redactor.last_pass(file, plain, received.redacted, _renamed_later))
                self._renaming.put(text, compressed_files.new_file(target, mtime), received.compression)
            else:
                compressed_files.write_masked(self.redactor, received, target, self._renaming_here())
        if received.problem:
            self.left_out[file] = f"a part: {received.problem}"
        return received.redacted

    def final_compression(self, copy: Path) -> str | None:
        """Return the compression that the file `copy`, which this cleaner has written, must have in the end."""
        return "bzip2" if copy in self._meant_for_bzip2 else compression_of(head_of(copy))

    def _renaming_here(self) -> Callable[[bytes], bytes] | None:
        """Return the function that puts pseudonyms into a file in this process, rather than in the workers.

        Pseudonyms are numbered in the order of the files, so the workers must finish the earlier ones first.
        """
        self._finish_earlier_files()
        return self.pseudonyms.pseudonymise_file if self.pseudonyms else None


def _renamed_later(text: bytes) -> bytes:
    """Stand in for `Pseudonyms.pseudonymise_file` where the workers will put in the pseudonyms."""
    return text
