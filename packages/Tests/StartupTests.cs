using System.Text;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Praetor.EndToEnd.Processes;
using Praetor.Extensions.Configuration;

namespace Praetor.Packages.Tests;

/// <summary>An application either starts with its settings, or does not start.</summary>
public sealed class StartupTests(AgentProcess agent) : IClassFixture<AgentProcess>
{
    private readonly KeyValueClient _keys = agent.Client.KeyValue;

    [Fact]
    public async Task Missing_settings_or_a_missing_agent_fail_the_start_unless_the_source_is_optional()
    {
        await using var away = new AgentProcess();
        await _keys.PutStringAsync("absent/", "");
        Assert.Contains("no keys under absent/", Failure(agent, it => it.AddPraetor("absent", LongTimeout)));
        Assert.Contains(
            "absent.json does not exist",
            Failure(agent, it => it.AddPraetorJson("absent.json", LongTimeout))
        );
        Assert.Contains("cannot be reached", Failure(away, it => it.AddPraetor("absent", LongTimeout)));
        Load(agent, it => it.AddPraetor("absent", Optional).AddPraetorJson("absent.json", Optional)).Dispose();
        Load(away, it => it.AddPraetor("absent", Optional)).Dispose();
    }

    [Fact]
    public async Task Invalid_settings_fail_the_start_even_if_the_source_is_optional()
    {
        await _keys.PutStringAsync("twice/prices/discount", "1");
        await _keys.PutStringAsync("twice/Prices/Discount", "2");
        await _keys.PutStringAsync("broken.json", "{");
        Assert.Contains(
            "twice/Prices/Discount and twice/prices/discount",
            Failure(agent, it => it.AddPraetor("twice", Optional))
        );
        Assert.Contains("not a valid JSON object", Failure(agent, it => it.AddPraetorJson("broken.json", Optional)));
    }

    [Fact]
    public async Task Json_document_is_followed_and_cannot_configure_the_client()
    {
        const string Key = "app/appsettings.json";
        await _keys.PutStringAsync(
            Key,
            """{ "Db": { "Hosts": ["a", "b"] }, /* as in a file */ "Praetor": { "Token": "x" } }"""
        );
        Assert.Contains("call AddPraetorJson", Failure(agent, it => it.AddPraetor(Key, LongTimeout)));
        using var settings = Load(agent, it => it.AddPraetorJson(Key, LongTimeout));
        Assert.Equal("b", settings["db:hosts:1"]);
        Assert.Equal(AgentProcess.RootToken, settings["Praetor:Token"]);
        await _keys.PutStringAsync(Key, """{ "Db": { "Hosts": ["c"] } }""");
        await Eventually.TrueAsync(() => settings["Db:Hosts:0"] == "c");
        Assert.Null(settings["Db:Hosts:1"]);
    }

    [Fact]
    public async Task Older_host_builder_passes_the_address_from_its_earlier_sources()
    {
        await _keys.PutStringAsync("older/Size", "5");
        using var host = Host.CreateDefaultBuilder(Applications.Arguments(agent))
            .ConfigureAppConfiguration(it => it.AddPraetor("older", LongTimeout))
            .Build();
        Assert.Equal("5", host.Services.GetRequiredService<IConfiguration>()["Size"]);
    }

    [Fact]
    public async Task Address_can_come_from_a_stream()
    {
        await _keys.PutStringAsync("streamed/Size", "5");
        var json =
            $$"""{ "Own": "1", "Praetor": { "Address": "{{agent.Address}}", "Token": "{{AgentProcess.RootToken}}" } }""";
        var builder = new ConfigurationBuilder().AddJsonStream(new MemoryStream(Encoding.UTF8.GetBytes(json)));
        using var settings = (ConfigurationRoot)builder.AddPraetor("streamed", LongTimeout).Build();
        Assert.Equal(("1", "5"), (settings["Own"], settings["Size"]));
    }

    [Fact]
    [Trait("Needs", "Time")]
    public async Task Application_starts_with_its_settings_while_there_is_no_leader()
    {
        await using var first = new AgentProcess
        {
            Configuration = """autopilot { server_stabilization_time = "1s" }""",
        };
        await first.InitializeAsync();
        await first.Client.KeyValue.PutStringAsync("quorum/Size", "5");
        var directory = Directory.CreateTempSubdirectory();
        var (gossip, root) = (
            (await first.Client.Agent.ListMembersAsync()).Value.Single().Port,
            AgentProcess.RootToken
        );
        using var second = first.Run([
            "agent",
            "-server",
            "-node=second",
            "-bind=127.0.0.1",
            $"-data-dir={directory.FullName}",
            $"-retry-join=127.0.0.1:{gossip}",
            "-hcl",
            $$"""
            ports { http = -1, dns = -1, serf_wan = -1, server = {{Ports.Free()}}, serf_lan = {{Ports.Free()}} {{(
                AgentProcess.IsConsul ? "" : ", grpc_tls = -1"
            )}} }
            primary_datacenter = "dc1"
            acl { enabled = true, tokens { agent = "{{root}}" } }
            """,
        ]);
        second.BeginOutputReadLine();
        try
        {
            await Eventually.TrueAsync(async () =>
                (await first.Client.Operator.GetRaftConfigurationAsync()).Value.Servers.Count(it => it.Voter) == 2
            );
        }
        finally
        {
            second.Kill();
            await second.WaitForExitAsync();
            directory.Delete(recursive: true);
        }

        await Eventually.TrueAsync(async () => (await first.Client.Status.GetLeaderAsync()).Value is "");
        using var settings = Load(first, it => it.AddPraetor("quorum", source => source.OnError = _ => { }));
        Assert.Equal("5", settings["Size"]);
    }

    private static void LongTimeout(PraetorConfigurationSource source)
    {
        source.LoadTimeout = Eventually.Limit;
        source.OnError = _ => { };
    }

    private static void Optional(PraetorConfigurationSource source)
    {
        LongTimeout(source);
        source.Optional = true;
    }

    private static ConfigurationRoot Load(AgentProcess from, Func<IConfigurationBuilder, IConfigurationBuilder> add) =>
        (ConfigurationRoot)add(new ConfigurationBuilder().AddCommandLine(Applications.Arguments(from))).Build();

    private static string Failure(AgentProcess from, Func<IConfigurationBuilder, IConfigurationBuilder> add) =>
        Assert.Throws<InvalidOperationException>(() => Load(from, add)).Message;
}
