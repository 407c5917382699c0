"""Runs pcs or crm again and again in copies of one process, as importing their modules takes most of their time.

The system's Python runs this file with the program's name. Each line of input is a command and its
environment as JSON; each line of output has the exit status and what the command printed.
"""

import json
import os
import sys
import tempfile
from importlib import import_module


def main_function_of(program):
    """Load `program` as its script in /usr/sbin does."""
    if program == "pcs":
        return import_module("pcs.app").main
    import_module("crmsh.log").setup_logging()
    return import_module("crmsh.main").run


def prepare_child(words, environment, output):
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
    os.dup2(output.fileno(), 1)
    os.dup2(output.fileno(), 2)
    os.environ.update(environment)
    sys.argv[:] = words


def serve(program):
    main = main_function_of(program)
    for line in sys.stdin:
        arguments, environment = json.loads(line)
        with tempfile.TemporaryFile("w+") as output:
            child = os.fork()
            if child == 0:
                prepare_child([program, *arguments], environment, output)
                sys.exit(main())
            status = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
            output.seek(0)
            print(json.dumps([status, output.read()]), flush=True)


if __name__ == "__main__":
    serve(sys.argv[1])
