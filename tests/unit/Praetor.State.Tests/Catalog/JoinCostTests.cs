using Praetor.Model.Catalog;
using Praetor.Model.Transactions;
using Xunit;

namespace Praetor.State.Tests.Catalog;

/// <summary>
/// Joining instances takes work in proportion to the records of a node, not to a product of their numbers. Measured as
/// allocated bytes.
/// </summary>
public sealed class JoinCostTests
{
    private const int Checks = 4000;
    private const int Operations = 400;

    // Half of what one list of all checks for each operation takes.
    private const long BytesMax = Checks * Operations * 4;

    private readonly StateStoreTesting _state = new();

    /// <summary>Bug: the instance was joined after each operation.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("web")]
    public void Many_operations_on_one_instance_in_a_transaction_allocate_bounded_memory(string owner)
    {
        Register("web", Enumerable.Range(0, Checks).Select(it => Check($"c{it}", owner)));
        TxnOp[] operations =
        [
            .. Enumerable
                .Range(0, Operations)
                .Select(it =>
                    it % 2 == 0
                        ? new TxnOp
                        {
                            Check = new() { Verb = TxnVerb.Set, Check = Check("c0", owner) with { Output = $"{it}" } },
                        }
                        : new TxnOp
                        {
                            Service = new()
                            {
                                Verb = TxnVerb.Set,
                                Node = "N",
                                Service = Web("web") with { Port = it },
                            },
                        }
                ),
        ];

        var bytes = AllocatedBy(() => _state.Apply(transaction => Assert.Null(transaction.Txn(operations).Errors)));

        Assert.InRange(bytes, 0, BytesMax);
        var instance = Assert.Single(_state.Now.CheckServiceNodes(null, ServiceKey.Local("web")).Value);
        Assert.Equal(
            (Operations - 1, Checks, $"{Operations - 2}"),
            (instance.Service?.Port, instance.Checks?.Count, instance.Checks?[0].Output)
        );
    }

    [Fact]
    public void Instances_share_the_many_checks_of_their_node()
    {
        Register("0", Enumerable.Range(0, Checks).Select(static it => Check($"c{it}", "")));

        var bytes = AllocatedBy(() =>
        {
            _state.Apply(static transaction =>
            {
                for (var id = 0; id < Operations / 2; id++)
                {
                    Assert.True(transaction.EnsureService("n", Web($"{id}")).IsDone);
                    Assert.True(transaction.EnsureCheck(Check($"own{id}", $"{id}")).IsDone);
                }
            });
            _state.Apply(static transaction => transaction.DeleteCheck("n", "c0", peer: ""));
        });

        Assert.InRange(bytes, 0, BytesMax);
        var checks = _state.Now.CheckServiceNodes(null, ServiceKey.Local("web")).Value[0].Checks!;
        Assert.Equal((Checks, "c1", "own0"), (checks.Count, checks[0].CheckID, checks[^1].CheckID));
        Assert.Equal(Enumerable.Range(0, Checks).Select(at => checks[at]), checks);
    }

    [Fact]
    public void Node_that_is_registered_again_has_none_of_its_earlier_checks()
    {
        Register("web", Enumerable.Range(0, 100).Select(static it => Check($"c{it}", "")));

        _state.Apply(static transaction => transaction.DeleteNode("N", peer: ""));
        Register("web", []);

        Assert.Empty(Assert.Single(_state.Now.CheckServiceNodes(null, ServiceKey.Local("web")).Value).Checks!);
    }

    /// <summary>Bug: each check built the names of its service's indexes again.</summary>
    [Fact]
    public void Checks_do_not_repeat_the_kind_of_their_service()
    {
        Assert.InRange(BytesWith(new string('k', 1000)), 0, BytesWith("") + BytesMax);

        static long BytesWith(string kind)
        {
            var request = new RegisterRequest
            {
                Node = "n",
                Service = Web("web") with { Kind = kind },
                Checks = [.. Enumerable.Range(0, Checks).Select(static it => Check($"c{it}", "web"))],
            };
            return AllocatedBy(() =>
                Assert.True(new StateStoreTesting().Apply(it => it.EnsureRegistration(request)).IsDone)
            );
        }
    }

    private void Register(string id, IEnumerable<HealthCheck> checks)
    {
        var request = new RegisterRequest
        {
            Node = "n",
            Service = Web(id),
            Checks = [.. checks],
        };
        Assert.True(_state.Apply(transaction => transaction.EnsureRegistration(request)).IsDone);
    }

    private static NodeService Web(string id) => new() { ID = id, Service = "web" };

    private static HealthCheck Check(string id, string service) =>
        new()
        {
            Node = "n",
            CheckID = id,
            ServiceID = service,
        };

    private static long AllocatedBy(Action work)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        work();
        return GC.GetAllocatedBytesForCurrentThread() - before;
    }
}
