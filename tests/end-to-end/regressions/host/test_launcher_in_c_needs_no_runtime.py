"""The native executable starts a child through launcher.c, without the .NET runtime.

CI has no native executable, so these tests preload the same file into the executable that they are given.
"""

import os
import subprocess
from pathlib import Path

from harness.agents import Agent
from harness.files import make_directory, write_file
from harness.waiting import wait_until

SOURCE = Path(__file__).parents[4] / "src/Praetor.Processes/Children/launcher.c"
# This does for a preloaded library what the linker's option `--wrap` does for the native executable.
REAL_EXECVE = """
#include <sys/syscall.h>
#include <unistd.h>
int __real_execve(char *path, char **words, char **variables) { return syscall(SYS_execve, path, words, variables); }
"""
# This constructor runs before the runtime.
NO_RUNTIME = """
#include <stdlib.h>
#include <unistd.h>
__attribute__((constructor)) static void stop(void) { if (getenv("PRAETOR_LAUNCH")) _exit(99); }
"""


def run_check(arguments, *other_sources):
    library = f"{make_directory()}/launcher.so"
    options = ["-Wall", "-Wextra", "-Werror", "-shared", "-fPIC", "-o", library]
    sources = [SOURCE, write_file("real.c", REAL_EXECVE), *other_sources]
    subprocess.run(["gcc", *options, "-D__wrap_execve=execve", *sources], check=True)
    agent = Agent(config={"enable_script_checks": True}, env={"LD_PRELOAD": library, "LATIN": b"caf\xe9"})
    agent.manage("PUT", "/v1/agent/check/register", {"Name": "c", "Args": arguments, "Interval": "1s"})
    return wait_until(lambda: agent.get("/v1/agent/checks").json["c"]["Output"], "the check has an output")


def test_child_gets_its_bytes_its_group_and_one_output():
    script = r"""
        echo "$1|$2|$3"
        printf %s "$LATIN" | od -An -tx1 >&2
        [ "$(cut -d ' ' -f 5 /proc/$$/stat)" = $$ ] && echo own group
        env | grep -c PRAETOR_LAUNCH"""

    output = run_check(["sh", "-c", script, "sh", "grüße 世界", "", "last"], write_file("stop.c", NO_RUNTIME))

    assert output.splitlines() == ["grüße 世界||last", " 63 61 66 e9", "own group", "0"]


def test_managed_launcher_takes_a_request_that_is_too_large_for_the_stack():
    words = ["ü" * 10_000] * 4

    output = run_check(["sh", "-c", 'printf %s "$@" | wc -c', "sh", *words])

    assert output == "80000\n"


def test_managed_launcher_reports_why_the_program_did_not_start():
    script = write_file(f"{make_directory()}/script", "#!/missing/interpreter\n")
    os.chmod(script, 0o755)

    output = run_check([script])

    assert script in output and "no such file or directory" in output.lower()
