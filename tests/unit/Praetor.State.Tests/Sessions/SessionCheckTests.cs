using Praetor.Model.Catalog;
using Praetor.Model.Sessions;
using Xunit;

namespace Praetor.State.Tests.Sessions;

/// <summary>Checks of the type <c>session</c>. Each check has the ID of the session name that it follows.</summary>
public sealed class SessionCheckTests
{
    private readonly StateStoreTesting _state = new();

    public SessionCheckTests() => _state.Register("n");

    [Fact]
    public void End_of_one_session_ends_the_sessions_that_depend_on_its_check()
    {
        AddCheck("esm");
        Create("first", "esm");
        Create("second", "esm");
        Create("lock", "leader", dependsOn: "esm");
        Assert.Equal(HealthStatus.Passing, ReadStatus("esm"));

        _state.Apply(transaction => transaction.SessionDestroy("first"));

        Assert.Equal(HealthStatus.Critical, ReadStatus("esm"));
        Assert.Equal("second", Assert.Single(_state.Now.SessionList(null).Value).ID);
    }

    [Fact]
    public void Check_of_another_type_ignores_sessions()
    {
        AddCheck("esm", type: "http");
        Create("first", "esm");

        Assert.Equal(HealthStatus.Critical, ReadStatus("esm"));
    }

    [Fact]
    public void Node_is_deleted_with_checks_and_sessions_that_depend_on_each_other()
    {
        AddChain(3);

        _state.Apply(transaction => transaction.DeleteNode("n", peer: ""));

        Assert.Empty(_state.Now.NodeChecks(null, "n", peer: "").Value);
        Assert.Empty(_state.Now.SessionList(null).Value);
    }

    [Fact]
    public void Long_chain_of_checks_and_sessions_needs_no_deep_stack()
    {
        AddChain(1000);
        var thread = new Thread(
            () => _state.Apply(transaction => transaction.SessionDestroy("s0")),
            maxStackSize: 256 * 1024
        );

        thread.Start();
        thread.Join();

        Assert.Equal(HealthStatus.Critical, ReadStatus("c999"));
    }

    private void AddChain(int length)
    {
        for (var at = 0; at < length; at++)
        {
            AddCheck($"c{at}");
            Assert.True(Create($"s{at}", $"c{at}", dependsOn: $"c{Math.Max(at - 1, 0)}").IsDone);
        }
    }

    private void AddCheck(string name, string type = "session") =>
        _state.Apply(transaction =>
            transaction.EnsureCheck(
                new HealthCheck
                {
                    Node = "n",
                    CheckID = name,
                    Type = type,
                    Definition = new() { SessionName = name },
                }
            )
        );

    private WriteOutcome Create(string id, string name, string? dependsOn = null) =>
        _state.Apply(transaction =>
            transaction.SessionCreate(
                new Session
                {
                    ID = id,
                    Name = name,
                    Node = "n",
                    NodeChecks = dependsOn is null ? [] : [dependsOn],
                }
            )
        );

    private string? ReadStatus(string check) => _state.Now.FindCheck("n", check, peer: "")?.Status;
}
