"""Each rule of the trial must report a violation, and must accept its nearest legal case."""

import tempfile

import rules
from events import Event
from plan import APPLICATIONS


def run(step, host, *events):
    """A step from second 0 to second 100, after which all applications work."""
    working = [(101, "ok", it) for it in APPLICATIONS]
    return sorted(Event(*it) for it in [(0, "begin", step, host), (100, "end", step), *working, *events])


def assert_found(count, violations):
    found = list(violations)
    assert len(found) == count, f"the rule reports {count} violations: {found}"


def test_lost_write_and_second_lock_holder_are_not_linearizable():
    acquired = "call a 1 key acquire one\nreturn a 2 True\n"
    for action, result, count in ("read", "a one", 0), ("read", "- -", 1), ("acquire", "True", 1):
        with tempfile.NamedTemporaryFile("w", buffering=1) as history:
            history.write(f"{acquired}call b 3 key {action} two\nreturn b 4 {result}\n")
            assert_found(count, rules.find_anomalies(history.name))


def test_one_kill_by_the_trial_excuses_only_one_exit():
    killed = "2.5 s1 systemd[1]: consul.service: Main process exited, code=killed, status=9/KILL\n"
    events = run("kill-leader", "s1", (1, "kill", "s1"))
    assert_found(0, rules.find_exits(events, {"s1": killed}))
    assert_found(1, rules.find_exits(events, {"s1": killed * 2}))
    assert_found(2, rules.find_exits(events, {"s1": killed.replace("9/KILL", "6/ABRT")}))
    assert_found(2, rules.find_exits(events, {"s2": killed}))
    assert_found(1, rules.find_exits(events, {}))


def test_lock_may_be_lost_only_with_its_own_agent():
    lost = (5, "error", "lock@c1")
    assert_found(0, rules.find_harm(run("kill-client", "c1", lost)))
    for step in (
        ("kill-client", "c2"),
        ("silence-name-server", ""),
        ("kill-follower", "s2"),
        ("read-burst-client", "c1"),
    ):
        assert_found(1, rules.find_harm(run(*step, lost)))


def test_only_its_own_host_excuses_an_external_check_and_nothing_excuses_an_early_expiry():
    errors = (5, "error", "external@c2"), (5, "error", "expiry@c1")
    for step, host, count in ("partition-client", "c2", 1), ("partition-client", "c1", 2), ("upgrade", "", 2):
        assert_found(count, rules.find_harm(run(step, host, *errors)))


def test_application_must_work_two_minutes_after_the_step():
    for last_error, count in (219, 0), (221, 1):
        events = run("upgrade", "", (last_error, "error", "dns@c1"), (222, "ok", "dns@c1"))
        assert_found(count, rules.find_slow_recoveries(events))


def test_application_without_any_result_has_not_recovered():
    assert_found(1, rules.find_slow_recoveries([it for it in run("upgrade", "") if it.name != "dns@c1"]))


def test_status_must_not_be_green_after_a_minute_of_failures():
    for at, verdict, count in (60, "green", 0), (62, "green", 1), (62, "warning: x", 0):
        events = run("hang-application", "", (1, "error", "mesh@c1"), (at, "status", "c1", verdict))
        assert_found(count, rules.find_wrong_verdicts(events))


def test_warning_from_an_earlier_step_does_not_explain_a_failure():
    earlier = (-9, "begin", "upgrade"), (-1, "status", "c1", "warning: x")
    events = run("hang-application", "", *earlier, (1, "error", "mesh@c1"), (62, "status", "c1", "warning: x"))
    assert_found(1, rules.find_wrong_verdicts(events))


def test_status_must_report_no_outage_after_two_calm_minutes():
    for at, verdict, count in (219, "critical: x", 0), (221, "critical: x", 1), (221, "warning: x", 0):
        assert_found(count, rules.find_wrong_verdicts(run("upgrade", "", (at, "status", "c1", verdict))))
