using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Text;
using Praetor.Cli.Tests.Running;
using Praetor.Model.Watches;
using Praetor.RestClient.Watches;
using Xunit;

namespace Praetor.Cli.Tests.Watches;

public sealed class WatchHandlerTests
{
    private static readonly WatchChange Change = new(Encoding.UTF8.GetBytes("[1]"), 7);

    [Theory]
    [InlineData("cat; echo $CONSUL_INDEX", null, "[1]\n7\n")]
    [InlineData("echo no; echo why >&2; exit 3", "exit status 3", "no\nwhy\n")]
    [InlineData("head -c 100000 /dev/zero | tr '\\0' x", null, null)]
    public async Task A_command_gets_the_JSON_and_its_output_is_recorded(string line, string? failure, string? output)
    {
        var handler = new CommandHandler(["sh", "-c", line], usesShell: false, isInAgent: true);

        var outcome = await handler.RunAsync(Change, TestContext.Current.CancellationToken);

        Assert.Equal(failure, outcome.Failure);
        Assert.Equal(output ?? new string('x', 4096), outcome.Output);
    }

    /// <summary>
    /// Bug: it threw. An agent's watch ended without a log line, and the next reload ended the agent.
    /// </summary>
    [Fact]
    public async Task A_command_without_a_name_is_a_failure_of_the_handler()
    {
        var handler = new CommandHandler([""], usesShell: false, isInAgent: true);
        var outcome = await handler.RunAsync(Change, TestContext.Current.CancellationToken);
        Assert.Equal("exec: no command", outcome.Failure);
    }

    [Fact]
    public async Task Missing_command_is_a_failure_of_the_handler()
    {
        var handler = new CommandHandler(["/no/such"], usesShell: false, isInAgent: true);

        var outcome = await handler.RunAsync(Change, TestContext.Current.CancellationToken);

        Assert.StartsWith("fork/exec /no/such: ", outcome.Failure, StringComparison.Ordinal);
    }

    /// <summary>`consul watch` left its handler running when it was interrupted.</summary>
    [Fact]
    public async Task Command_is_signalled_to_exit_when_its_run_is_cancelled()
    {
        using var interrupted = new CancellationTokenSource();
        var file = Path.GetTempFileName();
        var handler = new CommandHandler(
            ["sh", "-c", $"echo $$ > {file}; exec sleep 600"],
            usesShell: false,
            isInAgent: false
        );
        var run = handler.RunAsync(Change, interrupted.Token);
        Assert.True(SpinWait.SpinUntil(() => new FileInfo(file).Length > 0, TimeSpan.FromMinutes(1)));
        using var process = Process.GetProcessById(
            int.Parse(await File.ReadAllTextAsync(file), CultureInfo.InvariantCulture)
        );
        File.Delete(file);

        await interrupted.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => run);
        await process.WaitForExitAsync().WaitAsync(TimeSpan.FromMinutes(1));
    }

    [Theory]
    [InlineData(HttpStatusCode.OK, null)]
    [InlineData(HttpStatusCode.InternalServerError, "HTTP status 500")]
    public async Task A_URL_gets_the_JSON_and_the_index(HttpStatusCode status, string? failure)
    {
        using var server = new FakeAgent([new Exchange("PUT http://hook/a?b=c", status, "answer", Sent: "[1]")]);
        using var network = new HttpMessageInvoker(server);
        var settings = new WatchWebhook
        {
            Url = "http://hook/a?b=c",
            Method = "PUT",
            Headers = new SortedList<string, IReadOnlyList<string>>
            {
                ["X-A"] = ["1", "2"],
                // Bug: a header that .NET knows as one of requests ended the watch, and the agent at its next reload.
                ["Authorization"] = ["Bearer x"],
                ["Content-Type"] = ["text/x"],
            },
        };

        var outcome = await new HttpHandler(settings, network).RunAsync(Change, TestContext.Current.CancellationToken);

        Assert.Empty(server.Surprises);
        Assert.Equal("Bearer x", server.LastHeaders["Authorization"]);
        Assert.Equal((failure, "answer"), (outcome.Failure, outcome.Output));
        Assert.Equal(("7", "1, 2"), (server.LastHeaders["X-Consul-Index"], server.LastHeaders["X-A"]));
    }
}
