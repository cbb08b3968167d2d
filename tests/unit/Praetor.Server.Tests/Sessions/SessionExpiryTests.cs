using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Sessions;
using Praetor.Server.Sessions;
using Praetor.Server.Tests.Running;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.Sessions;

/// <summary>
/// Goal: every session with a time to live expires. Method: a whole server with a very short one, in real time.
/// </summary>
public sealed class SessionExpiryTests
{
    [Fact]
    public async Task Session_whose_client_disconnected_before_the_response_expires()
    {
        await using var server = await StartAsync();
        await CreateForClientThatDisconnectsAsync(server);
        await UntilNoSessionAsync(server);
    }

    /// <summary>The timers of an earlier leadership know nothing of what was renewed at other leaders since.</summary>
    [Fact]
    public async Task Timers_begin_again_with_each_leadership()
    {
        var store = new StateStore();
        using (var transaction = store.Begin(1))
        {
            transaction.EnsureRegistration(new RegisterRequest { Node = "n", Address = "10.0.0.1" });
            transaction.SessionCreate(
                new Session
                {
                    ID = "s",
                    Node = "n",
                    Ttl = "10s",
                }
            );
            transaction.Commit();
        }

        // Proposals are used only when a session expires, and none does.
        var expiry = new SessionExpiry(
            store,
            null!,
            new SessionRenewals(),
            new InvalidationLog(TimeProvider.System, NullLogger<InvalidationLog>.Instance),
            RunningServer.Settings,
            new ServerMetrics(meters: null, "dc1", TimeProvider.System).Leadership,
            NullLogger<SessionExpiry>.Instance
        );
        await expiry.RoundAsync([], TimeSpan.Zero, CancellationToken.None);
        var first = expiry.NextDue;
        expiry.Stop();
        Assert.Null(expiry.NextDue);
        await expiry.RoundAsync([], TimeSpan.FromHours(1), CancellationToken.None);
        Assert.Equal(first + TimeSpan.FromHours(1), expiry.NextDue);
    }

    private static async Task<RunningServer> StartAsync()
    {
        var server = await RunningServer.StartAsync(
            RunningServer.Settings with
            {
                SessionTtlMin = TimeSpan.FromMilliseconds(100),
            }
        );
        await server.CallAsync(CatalogMethods.Register, new RegisterRequest { Node = "n", Address = "10.0.0.1" });
        return server;
    }

    private static SessionRequest Request() =>
        new()
        {
            Op = SessionOp.Create,
            Session = new Session { Node = "n", Ttl = "100ms" },
        };

    /// <summary>Proposes sessions and disconnects at once, until one of them was created all the same.</summary>
    private static async Task CreateForClientThatDisconnectsAsync(RunningServer server)
    {
        while (true)
        {
            using var client = new CancellationTokenSource();
            var call = server.TryAsync(SessionMethods.Apply, Request(), client.Token);
            client.Cancel();
            try
            {
                await call;
            }
            catch (OperationCanceledException)
            {
                // A write after it: what was proposed before is applied now.
                await server.RegisterAsync("n", "web");
                if (
                    await server.CallAsync(SessionMethods.List, new SessionSpecificRequest()) is { Sessions.Count: > 0 }
                )
                {
                    return;
                }
            }
        }
    }

    private static async Task UntilNoSessionAsync(RunningServer server)
    {
        var request = new SessionSpecificRequest { MaxQueryTime = GoDuration.FromSeconds(10) };
        while (true)
        {
            var reply = await server.CallAsync(SessionMethods.List, request);
            if (reply.Sessions is not { Count: > 0 } sessions)
            {
                return;
            }

            Assert.True(reply.Index != request.MinQueryIndex, $"still there: {string.Join(", ", sessions)}");
            request = request with { MinQueryIndex = reply.Index };
        }
    }
}
