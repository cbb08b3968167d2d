"""One of three servers has a lasting fault. The other two servers are healthy, and so is the secondary datacenter.

Expected: from 30 s after the fault began, 90% of the attempts of each operation succeed, and no lock is lost.
"""

import pytest

from partial_faults.cluster import Cluster
from partial_faults.faults import FAULTS, lose_packets
from partial_faults.measurement import measure
from partial_faults.operations import build_operations

ROLES = ("follower", "leader")


@pytest.fixture
def measure_row(small_disk, record_property):
    """A function that measures one row of the table in a new cluster."""

    def run(name, role, fault):
        cluster = Cluster(role, small_disk)
        measurement = measure(cluster, build_operations(cluster), fault)
        record_property("row", (name, measurement.percentages))
        return measurement

    return run


def test_every_attempt_succeeds_without_a_fault(measure_row):
    measure_row("No fault", "follower", lambda cluster: None).assert_success(percent_min=100)


@pytest.mark.parametrize("role", ROLES)
@pytest.mark.parametrize("fault", FAULTS)
def test_applications_do_not_notice_the_fault(measure_row, fault, role):
    measure_row(f"`{fault}`, {role}", role, FAULTS[fault]).assert_success()


@pytest.mark.parametrize("role", ROLES)
def test_packet_loss_is_measured(measure_row, role):
    """The figures are only reported. A server that loses packets works at times, so they vary widely between runs."""
    measure_row(f"`loss`, {role}", role, lose_packets)
