"""The leader cannot create its backup directory, because a file has the name of the parent directory.
Expected: `status` has the error after the first attempt, and no longer after a retry has succeeded."""

from verdicts import *

obstacle = write(f"{temp()}/mount", "")
agent = single_server()
got = agent.cli("settings", "backups", f"{obstacle}/backups")
check(got.returncode == 0, "backups are configured", got.err)
reports(agent, 2, rf"The last backup on s1 has failed: {obstacle}/backups/: \w", "status has the error")
os.remove(obstacle)
clears(agent, "backup", "the finding disappears after the next backup")
done()
