using System.Net;
using Praetor.Cli.Running;
using Praetor.Machines;
using Praetor.Model.Rpc;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Tests.Machines;

/// <summary>When <c>join</c> retries, in simulated time.</summary>
public sealed class MachineJoinCommandTests
{
    private static readonly RpcError Closed = new(RpcErrorCode.NoResponse, "the server closed the connection");

    private readonly SimWorld _world = new(seed: 1);
    private readonly List<string> _lines = [];

    /// <summary>Bug: <c>join</c> failed when it ran right after <c>init</c>, whose agent was still starting.</summary>
    [Fact]
    public void Join_waits_for_a_server_that_is_starting_and_reports_each_error_once()
    {
        var replies = new Queue<RpcResult<string>>([Closed, Closed, RpcError.NoLeader, "admitted"]);

        Assert.Equal("admitted", Join(servers: 1, _ => replies.Dequeue()));
        Assert.Equal(
            [Closed.Text, "No server is ready. Retrying for up to a minute.", "127.0.0.1:1: No cluster leader"],
            _lines
        );
    }

    [Fact]
    public void Join_gives_up_after_a_minute()
    {
        Assert.Throws<CommandException>(() => Join(servers: 1, static _ => Closed));
        Assert.InRange(_world.Now.TotalSeconds, 60, 64);
    }

    [Fact]
    public void Join_is_not_retried_after_a_server_has_rejected_it()
    {
        Assert.Throws<CommandException>(() =>
            Join(servers: 2, static server => server.Port == 1 ? RpcError.PermissionDenied : Closed)
        );
        Assert.Equal((TimeSpan.Zero, 2), (_world.Now, _lines.Count));
    }

    private string Join(int servers, Func<IPEndPoint, RpcResult<string>> reply)
    {
        var admission = "";
        _world.Run(
            async () =>
                admission = await MachineJoinCommand.QueryServersAsync(
                    [.. Enumerable.Range(1, servers).Select(static port => new IPEndPoint(IPAddress.Loopback, port))],
                    server => Task.FromResult(reply(server)),
                    _lines.Add,
                    _world,
                    CancellationToken.None
                ),
            TimeSpan.FromHours(1)
        );
        return admission;
    }
}
