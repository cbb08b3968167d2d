using System.Net;
using Praetor.Cli.Tests.Running;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Cli.Tests.Output;

public sealed class ProgressLineTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("praetor-cli-");

    [Theory]
    [InlineData("kv import -", true, 500, "Importing: 0 of 1 keys [                    ] 0 % (0.5s)\e[K\r\e[KError")]
    [InlineData("snapshot restore -", true, 500, "Restoring snapshot [                    ] 0 % (0.5s)\e[K\r\e[KError")]
    [InlineData("snapshot save FILE", true, 500, "Saving snapshot: 0.0 MB (0.5s)\e[K\r\e[KError")]
    [InlineData("kv import -", true, 499, "Error")]
    [InlineData("kv import -", false, 500, "Error")]
    public async Task Slow_command_shows_progress_on_a_terminal_and_erases_it(
        string line,
        bool isTerminal,
        int milliseconds,
        string shown
    )
    {
        var clock = new TimerClock();
        using var agent = new SlowAgent();
        // Nothing waits before the request, so the command has set its timer when this call returns.
        var run = CliRun.RunAsync(
            [.. line.Split(' ').Select(word => word == "FILE" ? Path.Combine(_directory.FullName, "a.snap") : word)],
            input: """[{"key":"a"}]""",
            network: agent,
            clock: clock,
            isErrorTerminal: isTerminal
        );

        clock.Advance(TimeSpan.FromMilliseconds(milliseconds));
        agent.Reject();

        Assert.StartsWith(shown, (await run).Error, StringComparison.Ordinal);
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private sealed class SlowAgent : HttpMessageHandler
    {
        private readonly TaskCompletionSource<HttpResponseMessage> _response = new();

        public void Reject() => _response.SetResult(new HttpResponseMessage(HttpStatusCode.Forbidden));

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        ) => _response.Task.WaitAsync(cancellationToken);
    }
}
