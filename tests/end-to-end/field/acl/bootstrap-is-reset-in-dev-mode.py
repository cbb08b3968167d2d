"""An agent with -dev needs no data directory. Consul then looks for the file acl-bootstrap-reset in its working directory; the tests of
python-consul2 depend on that. Expected: with the reset index in that file, a further bootstrap succeeds and the file is removed.
"""

from field import *

os.chdir(temp())
a = Agent(
    "-data-dir=",
    role=("-dev",),
    config={"acl": {"enabled": True, "tokens": {"initial_management": "7b0c51de-44a1-4f0e-9a35-0d6c2f8e1b77"}}},
)
index = until(lambda: re.search(r"reset index: (\d+)", a.put("/v1/acl/bootstrap").text))
write("./acl-bootstrap-reset", index[1])
got = a.put("/v1/acl/bootstrap")
check(
    got.status == 200 and not os.listdir("."), "the bootstrap succeeds, and the file is removed", (got, os.listdir("."))
)
done()
