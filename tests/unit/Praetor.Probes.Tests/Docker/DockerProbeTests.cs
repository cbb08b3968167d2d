using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Praetor.Probes.Docker;
using Praetor.RestClient.Connecting;
using Xunit;

namespace Praetor.Probes.Tests.Docker;

public sealed class DockerProbeTests
{
    // "out\n" on standard output and "err\n" on standard error.
    private static readonly byte[] Output =
    [
        1,
        0,
        0,
        0,
        0,
        0,
        0,
        4,
        .. "out\n"u8,
        2,
        0,
        0,
        0,
        0,
        0,
        0,
        4,
        .. "err\n"u8,
    ];

    private static readonly CheckType InWeb = new() { DockerContainerID = "web", ScriptArgs = ["/check", "a b"] };

    [Theory]
    [InlineData(0, HealthStatus.Passing)]
    [InlineData(1, HealthStatus.Warning)]
    [InlineData(2, HealthStatus.Critical)]
    [InlineData(137, HealthStatus.Critical)]
    public async Task The_exit_code_decides_and_both_outputs_are_kept(int exitCode, string status)
    {
        await using var engine = new FakeEngine(Output, exitCode);
        var probe = new DockerProbe(TimeProvider.System, engine.Host);
        Assert.Equal((status, "out\nerr\n"), await Probing.RunAsync(probe, InWeb));
        Assert.Equal(
            [
                """POST /containers/web/exec HTTP/1.1 {"AttachStderr":true,"AttachStdout":true,"Cmd":["/check","a b"]}""",
                """POST /exec/f90e34656806a7a2/start HTTP/1.1 {"Detach":false,"Tty":false}""",
                "GET /exec/f90e34656806a7a2/json HTTP/1.1",
            ],
            engine.Requests
        );
    }

    [Fact]
    public async Task Shell_of_the_check_is_ignored_as_in_Consul()
    {
        await using var engine = new FakeEngine(Output, 0);
        var type = InWeb with { ScriptArgs = ["/healthcheck"], Shell = "/bin/bash" };
        await Probing.RunAsync(new DockerProbe(TimeProvider.System, engine.Host), type);
        Assert.EndsWith(""" "Cmd":["/healthcheck"]}""".Trim(), engine.Requests[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Long_output_is_cut_to_its_end_with_a_note()
    {
        await using var engine = new FakeEngine(Output, 0);
        Assert.Equal(
            (HealthStatus.Passing, "Captured 4 of 8 bytes\n...\nerr\n"),
            await Probing.RunAsync(new DockerProbe(TimeProvider.System, engine.Host), InWeb, outputMax: 4)
        );
    }

    [Fact]
    public async Task Error_of_the_engine_makes_the_check_critical_with_its_text()
    {
        await using var engine = new FakeEngine(Output, 0);
        Assert.Equal(
            (HealthStatus.Critical, "No such container: gone"),
            await Probing.RunAsync(
                new DockerProbe(TimeProvider.System, engine.Host),
                InWeb with
                {
                    DockerContainerID = "gone",
                }
            )
        );
    }

    [Fact]
    public async Task A_command_that_takes_too_long_is_critical()
    {
        await using var engine = new FakeEngine(Output, 0) { Hangs = true };
        Assert.Equal(
            (HealthStatus.Critical, "Timed out (50ms) running check"),
            await Probing.RunAsync(
                new DockerProbe(TimeProvider.System, engine.Host),
                InWeb with
                {
                    Timeout = GoDuration.FromMilliseconds(50),
                }
            )
        );
    }

    [Theory]
    [InlineData(
        "unix:///nonexistent/docker.sock",
        "dial unix /nonexistent/docker.sock: connect: no such file or directory"
    )]
    [InlineData("ssh://host", "the address of the container engine is not supported: ssh://host")]
    public async Task An_engine_that_cannot_be_reached_is_critical(string host, string output) =>
        Assert.Equal(
            (HealthStatus.Critical, output),
            await Probing.RunAsync(new DockerProbe(TimeProvider.System, host), InWeb)
        );

    [Fact]
    public async Task Output_is_read_from_an_upgraded_connection()
    {
        await using var engine = new FakeEngine(Output, 0) { Upgrades = true };
        Assert.Equal((HealthStatus.Passing, "out\nerr\n"), await RunAsync(engine));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Cancellation_ends_the_wait_for_output(bool upgrades)
    {
        // More than a socket holds: when the engine has sent it, the client is reading the output.
        byte[] output = [1, 0, 0, 0, 0, 0x40, 0, 0, .. new byte[0x40_0000]];
        using var stopping = new CancellationTokenSource();
        await using var engine = new FakeEngine(output, 0) { Hangs = true, Upgrades = upgrades };
        using var client = new DockerEngine(Assert.IsType<DockerHost>(DockerHost.Parse(engine.Host)));

        var running = client.RunAsync("web", ["/check"], new TailBuffer(64), stopping.Token);
        Assert.Same(engine.OutputSent, await Task.WhenAny(engine.OutputSent, running));
        stopping.Cancel();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running.WaitAsync(TimeSpan.FromSeconds(60)));
    }

    [Fact]
    public async Task Name_of_a_container_cannot_choose_another_path()
    {
        await using var engine = new FakeEngine(Output, 0);
        var type = InWeb with { DockerContainerID = "../containers/web/kill?" };
        await Probing.RunAsync(new DockerProbe(TimeProvider.System, engine.Host), type);
        Assert.StartsWith(
            "POST /containers/..%2Fcontainers%2Fweb%2Fkill%3F/exec ",
            Assert.Single(engine.Requests),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("/exec ", "201 Created", "<html>", "the container engine's response is not JSON")]
    [InlineData("/exec ", "201 Created", "null", "the container engine's response has no \"Id\"")]
    [InlineData("/exec ", "201 Created", "{}", "the container engine's response has no \"Id\"")]
    [InlineData("/exec ", "502 Bad Gateway", "<html>", "the container engine returned status 502: <html>")]
    [InlineData("/start ", "409 Conflict", """{"message":"paused"}""", "paused")]
    [InlineData("/start ", "409 Conflict", "[]", "the container engine returned status 409: []")]
    [InlineData("/start ", "200 OK", "\u0001\0\0", "EOF")]
    [InlineData("/json ", "200 OK", """{"ExitCode":null}""", "the container engine's response has no \"ExitCode\"")]
    public async Task Unexpected_response_is_critical(string request, string status, string body, string output)
    {
        await using var engine = new FakeEngine(Output, 0) { Replaced = (request, status, body) };
        Assert.Equal((HealthStatus.Critical, output), await RunAsync(engine));
    }

    [Fact]
    public async Task Error_in_an_unknown_character_set_is_shown()
    {
        await using var engine = new FakeEngine(Output, 0)
        {
            ContentType = "application/json; charset=unknown",
            Replaced = ("/exec ", "409 Conflict", """{"message":"paused"}"""),
        };
        Assert.Equal((HealthStatus.Critical, "paused"), await RunAsync(engine));
    }

    [Theory]
    [InlineData("/json ", "200 OK")]
    [InlineData("/start ", "409 Conflict")]
    public async Task Response_above_the_limit_is_not_read(string request, string status)
    {
        var body = """{"ExitCode":0,"message":"read"}""".PadRight(65_537);
        await using var engine = new FakeEngine(Output, 0) { Replaced = (request, status, body) };
        var (health, output) = await RunAsync(engine);
        Assert.Equal(HealthStatus.Critical, health);
        Assert.Contains("65536", output, StringComparison.Ordinal);
    }

    private static async Task<(string Status, string Output)> RunAsync(FakeEngine engine) =>
        await Probing.RunAsync(new DockerProbe(TimeProvider.System, engine.Host), InWeb);
}
