using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.Persistence;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Agent.Tests.Persistence;

public sealed class ServerPresenceTests
{
    private static readonly GoDuration SixHours = GoDuration.FromSeconds(6 * 3600);

    private readonly MemoryDisk _disk = new();

    [Fact]
    public void Server_that_was_absent_for_too_long_does_not_return() =>
        Live(
            async (presence, world) =>
            {
                Assert.Null(presence.ValidateAbsence(SixHours));
                using var stopped = new CancellationTokenSource();
                var running = presence.RunAsync(stopped.Token);
                // It counts from the last hour in which the server ran, and not from its start.
                await Task.Delay(TimeSpan.FromHours(20.5), world);
                stopped.Cancel();
                await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);

                await Task.Delay(TimeSpan.FromHours(5), world);
                Assert.Null(presence.ValidateAbsence(SixHours));
                await Task.Delay(TimeSpan.FromHours(1), world);
                Assert.StartsWith(
                    "refusing to rejoin cluster because server has been offline for more than the configured "
                        + "server_rejoin_age_max (6h0m0s) - consider wiping your data dir",
                    presence.ValidateAbsence(SixHours),
                    StringComparison.Ordinal
                );
            }
        );

    [Theory]
    [InlineData("")]
    [InlineData("[]")]
    [InlineData("""{"last_seen_unix": "yesterday"}""")]
    [InlineData("""{"last_seen_unix": -9223372036854775808}""")]
    public void Metadata_file_without_a_valid_time_is_rejected_with_its_path(string text) =>
        Live(
            (presence, _) =>
            {
                using var file = _disk.OpenAppend("server_metadata.json");
                file.Append(System.Text.Encoding.UTF8.GetBytes(text));

                Assert.StartsWith(
                    "error reading server metadata: memory/server_metadata.json",
                    presence.ValidateAbsence(SixHours),
                    StringComparison.Ordinal
                );
                return Task.CompletedTask;
            }
        );

    private void Live(Func<ServerPresence, SimWorld, Task> scenario)
    {
        var world = new SimWorld(1);
        world.Run(
            () => scenario(new ServerPresence(_disk, world, NullLogger<ServerPresence>.Instance), world),
            TimeSpan.FromDays(2)
        );
    }
}
