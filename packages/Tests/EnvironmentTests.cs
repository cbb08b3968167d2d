using System.Net;
using Microsoft.Extensions.Configuration;
using Praetor.EndToEnd.Processes;

namespace Praetor.Packages.Tests;

[CollectionDefinition(nameof(EnvironmentTests), DisableParallelization = true)]
[Collection(nameof(EnvironmentTests))]
public sealed class EnvironmentTests(AgentProcess agent) : IClassFixture<AgentProcess>, IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory().FullName;
    private readonly Dictionary<string, string?> _before = [];

    public void Dispose()
    {
        foreach (var (name, value) in _before)
        {
            Environment.SetEnvironmentVariable(name, value);
        }

        Directory.Delete(_directory, recursive: true);
    }

    // G-Research/consuldotnet#16; PlayFab/consuldotnet#66; Ocelot#982. DefaultProxy is what HTTP_PROXY sets.
    [Fact]
    public async Task Local_agent_is_not_called_through_the_proxy()
    {
        var before = HttpClient.DefaultProxy;
        HttpClient.DefaultProxy = new WebProxy("http://127.0.0.1:1");
        try
        {
            using var client = new PraetorClient(new() { Addresses = { agent.Address } });
            await client.Health.ListChecksAsync();
        }
        finally
        {
            HttpClient.DefaultProxy = before;
        }
    }

    [Fact]
    public async Task Empty_token_in_the_settings_leaves_the_variable_in_force()
    {
        await agent.Client.KeyValue.PutStringAsync("blank/Size", "5");
        Set("CONSUL_HTTP_TOKEN", AgentProcess.RootToken);
        using var settings = Applications.Builder(agent).Configuration;
        settings["Praetor:Token"] = "";
        settings.AddPraetor("blank", it => it.LoadTimeout = Eventually.Limit);
        Assert.Equal("5", settings["Size"]);
    }

    // consul#778, #1962; nomad#2594
    [Fact]
    public async Task Unix_socket_is_an_address()
    {
        var address = $"unix://{_directory}/http";
        await using var own = new AgentProcess { Configuration = $$"""addresses { http = "{{address}} 127.0.0.1" }""" };
        await own.InitializeAsync();
        Set("CONSUL_HTTP_ADDR", address);
        await RequestAsync(new());
    }

    [Fact]
    public async Task Tls_follows_the_variables_and_rejects_a_foreign_CA_and_a_wrong_name()
    {
        var port = Ports.Free();
        await using var own = new AgentProcess
        {
            WorkingDirectory = _directory,
            Configuration = $$"""
                ports { https = {{port}} }
                verify_incoming_https = true
                ca_file = "consul-agent-ca.pem"
                cert_file = "dc1-server-consul-0.pem"
                key_file = "dc1-server-consul-0-key.pem"
                """,
        };
        foreach (
            var command in new[]
            {
                "ca create",
                "ca create -domain=foreign",
                "cert create -server",
                "cert create -client",
            }
        )
        {
            using var process = own.Run(["tls", .. command.Split(' ')]);
            await process.WaitForExitAsync();
        }

        await own.InitializeAsync();
        Set("CONSUL_HTTP_ADDR", $"http://127.0.0.1:{port}");
        Set("CONSUL_HTTP_SSL", "true");
        Assert.Contains("certificate chain", await RejectionAsync(new()));
        Set("CONSUL_CACERT", $"{_directory}/consul-agent-ca.pem");
        await RejectionAsync(new());
        Set("CONSUL_CLIENT_CERT", $"{_directory}/dc1-client-consul-0.pem");
        Set("CONSUL_CLIENT_KEY", $"{_directory}/dc1-client-consul-0-key.pem");
        await RequestAsync(new());
        Assert.Contains(
            "certificate chain",
            await RejectionAsync(new() { Tls = { CaFile = $"{_directory}/foreign-agent-ca.pem" } })
        );
        Set("CONSUL_TLS_SERVER_NAME", "server.dc2.consul");
        Assert.Contains("NameMismatch", await RejectionAsync(new()));
        await RequestAsync(new() { Tls = { ServerName = "server.dc1.consul" } });
        Set("CONSUL_CACERT", $"{_directory}/consul-agent-ca-key.pem");
        await Assert.ThrowsAsync<ArgumentException>(() => RequestAsync(new()));
    }

    private static async Task RequestAsync(PraetorClientOptions options)
    {
        using var client = new PraetorClient(options);
        Assert.Equal(["dc1"], (await client.Catalog.ListDatacentersAsync()).Value);
    }

    private static async Task<string> RejectionAsync(PraetorClientOptions options) =>
        (await Assert.ThrowsAsync<PraetorUnreachableException>(() => RequestAsync(options))).Message;

    private void Set(string name, string value)
    {
        _before.TryAdd(name, Environment.GetEnvironmentVariable(name));
        Environment.SetEnvironmentVariable(name, value);
    }
}
