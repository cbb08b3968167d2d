using Praetor.Model.Acl;
using Praetor.Simulation.Servers;
using Praetor.TestKit.Storage;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

/// <summary>
/// The log verifier of three simulated servers. Access control is on, so followers must accept the leader's token.
/// </summary>
public sealed class LogVerifierTests
{
    [Theory]
    [InlineData(false, true, "the entries differ from the leader's")]
    [InlineData(false, false, "is damaged")]
    [InlineData(true, false, "is damaged")]
    public void Leader_names_the_server_whose_log_has_a_changed_entry(bool onLeader, bool staysValid, string error) =>
        AclDatacenter.Run(async servers =>
        {
            await servers.SetAsync(new AclPolicy { Name = "changed" });
            await Task.Delay(TimeSpan.FromSeconds(1), servers.World.Time);
            var faulty = servers.World.Slots.First(slot => slot == servers.Leader == onLeader);

            LogTampering.ChangeLastEntry(faulty.Disk, staysValid);

            var failure = Assert.Single(await ReportsAsync(servers), IsFailure);
            Assert.Contains($"server={faulty.Name} ", failure, StringComparison.Ordinal);
            Assert.EndsWith(error, failure, StringComparison.Ordinal);
        });

    [Fact]
    public void New_leader_verifies_a_log_of_several_ranges_while_a_server_is_down() =>
        AclDatacenter.Run(async servers =>
        {
            await Task.WhenAll(
                Enumerable.Range(0, 1100).Select(n => servers.SetAsync(new AclPolicy { Name = $"p{n}" }))
            );
            await servers.ReplaceLeaderAsync();

            var reports = await ReportsAsync(servers);

            Assert.DoesNotContain(reports, IsFailure);
            Assert.Equal(
                2,
                reports.Count(line => line.EndsWith("rangeStart=1 rangeEnd=1024", StringComparison.Ordinal))
            );
            Assert.Equal(2, reports.Count(line => line.Contains("rangeStart=1025 ", StringComparison.Ordinal)));
        });

    private static bool IsFailure(string report) => report.Contains("FAILED", StringComparison.Ordinal);

    private static async Task<string[]> ReportsAsync(AclDatacenter servers)
    {
        await Task.Delay(3 * SimulatedServer.VerificationInterval, servers.World.Time);
        return
        [
            .. (servers.Leader.Running?.Log.Lines ?? [])
                .Select(line => line.Text)
                .Where(text => text.StartsWith("verification checksum", StringComparison.Ordinal)),
        ];
    }
}
