using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Durability;

/// <summary>
/// Bug: the error text advised to remove a damaged node-id file, and the next start ended in an unhandled exception.
/// </summary>
public sealed class LostNodeIdTests
{
    /// <summary>Follows the advice of each error text, until the server runs again with its data.</summary>
    [Fact]
    public async Task Server_that_lost_its_ID_starts_again_if_the_operator_follows_the_error_messages()
    {
        await using var agent = new AgentProcess();
        await agent.StartAsync();
        using var put = await agent.Http.PutAsync("/v1/kv/a", new StringContent("kept"));
        await agent.Process.SignalAsync("TERM");
        await agent.Process.ExitedAsync(TimeSpan.FromSeconds(30));
        var file = Path.Combine(agent.DataDir, "node-id");
        var id = await File.ReadAllTextAsync(file);

        await File.WriteAllTextAsync(file, "damaged");
        Assert.Contains("node-id does not hold a UUID", await ReadStartErrorAsync(agent), StringComparison.Ordinal);

        File.Delete(file);
        var error = await ReadStartErrorAsync(agent);
        Assert.DoesNotContain("nhandled", error, StringComparison.Ordinal);
        Assert.Contains($"the data of server {id} at ", error, StringComparison.Ordinal);

        await File.WriteAllTextAsync(file, id);
        await agent.StartAsync();
        Assert.Equal("kept", await agent.Http.GetStringAsync("/v1/kv/a?raw"));
    }

    private static async Task<string> ReadStartErrorAsync(AgentProcess agent)
    {
        agent.Start();
        var process = agent.Process;
        await process.ExitedAsync(TimeSpan.FromSeconds(30));
        Assert.Equal(1, process.ExitCode);
        return process.Errors;
    }
}
