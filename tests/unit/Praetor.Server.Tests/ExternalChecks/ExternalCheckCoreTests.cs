using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.ExternalChecks;
using Praetor.Model.Transactions;
using Praetor.Server.ExternalChecks;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.ExternalChecks;

public sealed class ExternalCheckCoreTests
{
    internal static readonly HealthCheck Check = new()
    {
        Node = "ext",
        CheckID = "port",
        ServiceID = "db",
        Status = HealthStatus.Passing,
        Definition = new() { Tcp = "10.1.0.5:5432", Interval = GoDuration.FromSeconds(1) },
    };

    internal static readonly RegisterRequest Registration = new()
    {
        Node = "ext",
        Address = "10.1.0.5",
        NodeMeta = new Dictionary<string, string> { ["external-node"] = "true" },
        Service = new() { ID = "db", Service = "db" },
        Check = Check,
    };

    internal static readonly HealthCheck Expiring = Check with
    {
        Definition = Check.Definition with { DeregisterCriticalServiceAfter = GoDuration.FromSeconds(30) },
    };

    private static readonly ExternalResult Passed = new(HealthStatus.Passing, "");
    private static readonly ExternalResult Rejected = new(HealthStatus.Critical, "refused");

    private readonly StateStore _store = new();
    private ExternalCheckCore _core = new(new Random(1));
    private TimeSpan _now;
    private ulong _index;

    public ExternalCheckCoreTests() => Register(Registration);

    private HealthCheck? Stored => _store.View().FindCheck("ext", "port", peer: "");

    [Fact]
    public void New_status_is_written_at_once_a_new_output_later_and_an_unchanged_result_never()
    {
        Assert.True(Run(Rejected));
        Assert.False(Run(Rejected with { Output = "timeout" }));
        _now += TimeSpan.FromMinutes(5);
        Assert.False(Run(Rejected));
        Assert.True(Run(Rejected with { Output = "timeout" }));
        Assert.True(Run(new(HealthStatus.Passing, "fine")));
        Assert.Equal((HealthStatus.Passing, "fine"), (Stored?.Status, Stored?.Output));
    }

    [Theory]
    [InlineData("delete", true)]
    [InlineData("delete", false)]
    [InlineData("recreate", true)]
    [InlineData("recreate", false)]
    [InlineData("redefine", true)]
    [InlineData("redefine", false)]
    [InlineData("annotate", true)]
    [InlineData("annotate", false)]
    [InlineData("metadata", false)]
    public void Result_does_not_touch_a_check_that_has_changed_meanwhile(string change, bool isAlreadyProposed)
    {
        var run = Assert.IsType<ExternalRun>(TakeNext());
        var proposed = isAlreadyProposed ? _core.Complete(run, Rejected, _store.View(), _now) : null;
        if (change is "delete" or "recreate")
        {
            Write(static it => it.DeleteCheck("ext", "port", peer: ""));
        }

        Register(
            change switch
            {
                "delete" => Registration with { Check = null },
                "redefine" => Registration with { Check = Check with { Definition = new() { Tcp = "other:1" } } },
                "annotate" => Registration with { Check = Check with { Notes = "new" } },
                "metadata" => Registration with { NodeMeta = null },
                _ => Registration,
            }
        );
        var expected = Stored;

        Apply(proposed ?? _core.Complete(run, Rejected, _store.View(), _now));

        Assert.Same(expected, Stored);
    }

    [Fact]
    public void Imported_checks_scripts_and_checks_of_ordinary_nodes_do_not_run()
    {
        Assert.True(Run(Rejected));
        Register(Registration with { PeerName = "other" });
        Register(Registration with { NodeMeta = null });
        Assert.Null(TakeNext());

        Register(Registration with { Check = Check with { Definition = new() { ScriptArgs = ["true"] } } });
        Assert.Empty(ExternalCatalog.ListChecks(_store.View(), watch: null));
    }

    [Theory]
    [InlineData(HealthStatus.Critical, false, true)]
    [InlineData(HealthStatus.Critical, true, false)]
    [InlineData(HealthStatus.Passing, false, false)]
    [InlineData(HealthStatus.Critical, false, false, 3600)]
    [InlineData(HealthStatus.Critical, false, false, 0)]
    public void Service_is_deregistered_only_after_its_probes_fail_for_the_configured_time_and_at_least_a_minute(
        string status,
        bool isDenied,
        bool isRemoved,
        int limitSeconds = 1
    )
    {
        var definition = Check.Definition with
        {
            DeregisterCriticalServiceAfter = GoDuration.FromSeconds(limitSeconds),
        };
        Register(Registration with { Check = Check with { Definition = definition } });
        Run(Passed);
        Run(Rejected);
        Run(new(status, "") { IsDenied = isDenied });
        _now += TimeSpan.FromMinutes(1);

        Run(Rejected);

        Assert.Equal(isRemoved, _store.View().FindService("ext", "db", peer: "") is null);
    }

    [Theory]
    [InlineData(HealthStatus.Passing, true)]
    [InlineData(HealthStatus.Warning, false)]
    [InlineData(HealthStatus.Critical, false)]
    public void New_leader_deregisters_a_service_only_if_a_probe_has_passed(string first, bool isRemoved)
    {
        Register(Registration with { Check = Expiring });
        Run(new(first, ""));
        Run(Rejected);

        _core = new(new Random(2));
        FailForAnHour();

        Assert.Equal(isRemoved, Stored is null);
    }

    [Fact]
    public void Pass_of_an_earlier_definition_does_not_count()
    {
        Register(Registration with { Check = Expiring });
        Run(Passed);
        Assert.Empty(_core.ListObsoletePasses(_store.View()));
        var earlier = Assert.IsType<ExternalRun>(TakeNext());
        Assert.Null(_core.FindFirstPass(earlier, Passed, _store.View()));

        Register(
            Registration with
            {
                Check = Expiring with { Definition = Expiring.Definition with { TcpUseTls = true } },
            }
        );
        FailForAnHour();

        Assert.NotNull(Stored);
        Assert.Null(_core.FindFirstPass(earlier, Passed, _store.View()));
        Assert.Single(_core.ListObsoletePasses(_store.View()));
    }

    [Fact]
    public void Passing_status_from_another_program_restarts_the_deregistration_time()
    {
        Register(Registration with { Check = Expiring });
        Run(Passed);
        Run(Rejected);
        _now += TimeSpan.FromHours(1);

        Register(Registration with { Check = Expiring });
        Run(Rejected);

        Assert.NotNull(Stored);
    }

    private void FailForAnHour()
    {
        Run(Rejected);
        _now += TimeSpan.FromHours(1);
        Run(Rejected);
    }

    /// <summary>Runs the check once, and returns whether the result changed the catalog.</summary>
    private bool Run(ExternalResult result)
    {
        var run = Assert.IsType<ExternalRun>(TakeNext());
        if (_core.FindFirstPass(run, result, _store.View()) is { } key)
        {
            Write(it => it.SetSystemMetadata(new() { Key = key, Value = "true" }));
        }

        var operations = _core.Complete(run, result, _store.View(), _now);
        Apply(operations);
        return operations.Count > 0;
    }

    private ExternalRun? TakeNext()
    {
        _core.Update(ExternalCatalog.ListChecks(_store.View(), watch: null), _now);
        _now += TimeSpan.FromSeconds(2);
        return _core.TakeDue(_now);
    }

    private void Apply(IReadOnlyList<TxnOp> operations) => Write(it => it.Txn(operations));

    private void Register(RegisterRequest request) =>
        Write(it => Assert.False(it.EnsureRegistration(request).IsRejected));

    private void Write(Action<StateTransaction> change)
    {
        using var transaction = _store.Begin(++_index);
        change(transaction);
        transaction.Commit();
    }
}
