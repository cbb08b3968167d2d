using System.Globalization;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Tls;

/// <summary>
/// Goal: HTTPS serves whom it should, and takes new certificates while it runs. Method: one agent, curl and openssl.
/// </summary>
public sealed class HttpsTests
{
    [Fact]
    public async Task Only_clients_with_a_certificate_and_a_current_version_are_served()
    {
        using var files = await CertificateFiles.CreateAsync();
        await files.RunAsync("cert", "create", "-server");
        await files.RunAsync("cert", "create", "-cli");
        var port = Port();
        await using var agent = Agent(files, port, verifiesIncoming: true);
        await agent.StartAsync();

        var url = $"https://localhost:{port}/v1/status/leader";
        string[] certificate =
        [
            "--cert",
            files.GetPath("dc1-cli-consul-0"),
            "--key",
            files.GetPath("dc1-cli-consul-0-key"),
        ];
        string[] trust = ["--silent", "--fail", "--cacert", files.CA];

        Assert.Contains(
            "127.0.0.1",
            await Program.RunAsync("curl", [.. trust, .. certificate, url]),
            StringComparison.Ordinal
        );
        Assert.NotEqual(0, await RunForExitCodeAsync("curl", [.. trust, url]));
        Assert.NotEqual(
            0,
            await RunForExitCodeAsync("openssl", "s_client", "-tls1_1", "-connect", $"127.0.0.1:{port}")
        );
    }

    [Fact]
    public async Task Rejected_client_and_the_log_learn_the_reason()
    {
        using var files = await CertificateFiles.CreateAsync();
        await files.RunAsync("cert", "create", "-server");
        var port = Port();
        await using var agent = Agent(files, port, verifiesIncoming: true);
        await agent.StartAsync();

        Assert.Equal(
            "Client sent an HTTP request to an HTTPS server.\n400\n",
            await Program.RunAsync("curl", "--silent", "--write-out", "%{http_code}", $"http://127.0.0.1:{port}/")
        );
        foreach (
            var (version, alert) in new[] { ("-tls1_3", "certificate required"), ("-tls1_2", "handshake failure") }
        )
        {
            await using var client = Program.Start(
                "openssl",
                ["s_client", version, "-ign_eof", "-connect", $"127.0.0.1:{port}"]
            );
            await client.ExitedAsync(TimeSpan.FromSeconds(60));
            Assert.Contains($"alert {alert}", client.Errors, StringComparison.Ordinal);
        }

        await Eventually.HoldsAsync(
            "the rejection is logged",
            () => Task.FromResult(agent.Process.Output),
            static log => log.Contains("HTTPS client rejected", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task The_command_line_shows_its_certificate_and_verifies_the_agents()
    {
        using var files = await CertificateFiles.CreateAsync();
        await files.RunAsync("cert", "create", "-server");
        await files.RunAsync("cert", "create", "-cli");
        var port = Port();
        await using var agent = Agent(files, port, verifiesIncoming: true);
        await agent.StartAsync();
        var caCertificates = Directory.CreateDirectory(Path.Combine(agent.DirectoryPath, "authorities")).FullName;
        File.Copy(files.CA, Path.Combine(caCertificates, "ca.pem"));

        string[] requested =
        [
            "members",
            $"-http-addr=https://127.0.0.1:{port}",
            $"-client-cert={files.GetPath("dc1-cli-consul-0")}",
            $"-client-key={files.GetPath("dc1-cli-consul-0-key")}",
        ];
        foreach (var trust in new[] { $"-ca-file={files.CA}", $"-ca-path={caCertificates}" })
        {
            var members = await Program.RunAsync(
                Repository.Binary,
                [.. requested, trust, "-tls-server-name=server.dc1.consul"]
            );
            Assert.Contains("alpha", members, StringComparison.Ordinal);
            Assert.Equal(
                1,
                await RunForExitCodeAsync(
                    Repository.Binary,
                    [.. requested, trust, "-tls-server-name=server.dc2.consul"]
                )
            );
        }

        Assert.Equal(1, await RunForExitCodeAsync(Repository.Binary, [.. requested]));
        Assert.Contains(
            "alpha",
            await Program.RunAsync("env", ["CONSUL_HTTP_SSL_VERIFY=false", Repository.Binary, .. requested]),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Changed_certificate_files_are_reloaded_unless_they_are_invalid()
    {
        using var files = await CertificateFiles.CreateAsync();
        await files.RunAsync("cert", "create", "-server");
        await files.RunAsync("cert", "create", "-server");
        await files.RunAsync("cert", "create", "-server");
        var port = Port();
        await using var agent = Agent(files, port, verifiesIncoming: false);
        await agent.StartAsync();
        var (second, third) = (await ReadSerialAsync(files, 1), await ReadSerialAsync(files, 2));
        Assert.Equal(await ReadSerialAsync(files, 0), await ShownSerialAsync(port));

        // The agent finds the new files by itself.
        files.Replace("dc1-server-consul-0", "dc1-server-consul-1");
        await Eventually.HoldsAsync("the new certificate is shown", () => ShownSerialAsync(port), it => it == second);

        // A reload with a wrong file fails and says so, and the agent still serves.
        await File.WriteAllTextAsync(files.GetPath("dc1-server-consul-0"), "no certificate");
        await using var reload = Reload(agent);
        await reload.ExitedAsync(TimeSpan.FromSeconds(60));
        Assert.Equal(1, reload.ExitCode);
        Assert.Contains("Failed to load cert/key pair", reload.Errors, StringComparison.Ordinal);
        Assert.Equal(second, await ShownSerialAsync(port));

        files.Replace("dc1-server-consul-0", "dc1-server-consul-2");
        await using var again = Reload(agent);
        await again.ExitedAsync(TimeSpan.FromSeconds(60));
        Assert.Equal(0, again.ExitCode);
        Assert.Equal(third, await ShownSerialAsync(port));
    }

    private static string Port() => Ports.Free().ToString(CultureInfo.InvariantCulture);

    private static Program Reload(AgentProcess agent) =>
        Program.Start(Repository.Binary, ["reload", $"-http-addr=127.0.0.1:{agent.HttpPort}"]);

    private static Task<string> ReadSerialAsync(CertificateFiles files, int number) =>
        Program.RunAsync("openssl", "x509", "-noout", "-serial", "-in", files.GetPath($"dc1-server-consul-{number}"));

    /// <summary>The serial number of the certificate that the agent shows to a new client.</summary>
    private static Task<string> ShownSerialAsync(string port) =>
        Program.RunAsync(
            "sh",
            "-c",
            $"openssl s_client -connect 127.0.0.1:{port} </dev/null 2>/dev/null | openssl x509 -noout -serial"
        );

    private static async Task<int> RunForExitCodeAsync(string file, params string[] arguments)
    {
        await using var program = Program.Start(file, arguments);
        await program.ExitedAsync(TimeSpan.FromSeconds(60));
        return program.ExitCode;
    }

    private static AgentProcess Agent(CertificateFiles files, string port, bool verifiesIncoming) =>
        new(_ => new JsonObject
        {
            ["ports"] = new JsonObject { ["https"] = int.Parse(port, CultureInfo.InvariantCulture) },
            ["tls"] = new JsonObject
            {
                ["defaults"] = files.BuildFileSettings("dc1-server-consul-0"),
                ["https"] = new JsonObject { ["verify_incoming"] = verifiesIncoming },
            },
        });
}
