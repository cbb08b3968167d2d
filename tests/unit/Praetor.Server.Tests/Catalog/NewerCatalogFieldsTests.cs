using System.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Operations;
using Praetor.Model.Transactions;
using Praetor.Server.Catalog;
using Praetor.Server.PeerStreams;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Catalog;

/// <summary>Named ports and session checks, which Consul 1.16 does not have.</summary>
public sealed class NewerCatalogFieldsTests
{
    private static readonly RegisterRequest OnNode = new() { Node = "n", Address = "10.0.0.1" };
    private static readonly NodeService Web = ServiceWith(
        "'Ports':[{'Name':'admin','Port':81},{'Name':'http','Port':80,'Default':true}]"
    );
    private static readonly HealthCheck Alive = new()
    {
        Node = "n",
        CheckID = "alive",
        Type = "session",
        Definition = new() { SessionName = "esm" },
    };

    [Theory]
    [InlineData("'Port':80,'Ports':null", null)]
    [InlineData("'Port':80,'Ports':[{'Name':'a','Port':80,'Default':true}]", null)]
    [InlineData("'Connect':{'Native':true},'Ports':[{'Name':'a','Port':80,'Default':true}]", null)]
    [InlineData("'Port':81,'Ports':[{'Name':'a','Port':80,'Default':true}]", "Port differs from the default port")]
    [InlineData("'Ports':[{'Name':'a','Port':80}]", "exactly one port")]
    [InlineData("'Ports':[{'Name':' ','Port':80,'Default':true}]", "Ports.Name cannot be empty")]
    [InlineData("'Ports':[{'Name':'a','Port':65536,'Default':true}]", "between 1 and 65535")]
    [InlineData("'Ports':[{'Name':'a','Port':80,'Default':true},{'Name':'A','Port':81}]", "more than once")]
    [InlineData(
        "'Kind':'connect-proxy','Port':80,'Proxy':{'DestinationServiceName':'a','Upstreams':[{'DestinationName':'b','LocalBindPort':1,'DestinationPort':''}]}",
        null
    )]
    [InlineData(
        "'Kind':'connect-proxy','Port':80,'Proxy':{'DestinationServiceName':'a','Upstreams':[{'DestinationName':'b','LocalBindPort':1,'DestinationPort':'http'}]}",
        "DestinationPort is unsupported"
    )]
    public void Ports_are_validated_and_never_stored_beside_Port(string fields, string? error)
    {
        var result = CatalogRules.Apply(OnNode with { Service = ServiceWith(fields) });

        if (error is null)
        {
            var service = Assert.IsType<NodeService>(result.Value.Service);
            Assert.Equal((service.Ports is null ? 80 : 0, 80), (service.Port, service.EffectivePort));
        }
        else
        {
            Assert.Contains(error, result.Error?.Text, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Leader_rejects_the_fields_while_a_Consul_server_is_a_member()
    {
        await using var server = await RunningServer.StartAsConsulAsync(RunningServer.Settings);
        await server.CallAsync(CatalogMethods.Register, OnNode with { Service = ServiceWith("'Ports':[]") });

        var ports = await server.TryAsync(CatalogMethods.Register, OnNode with { Service = Web });
        var check = await server.TryAsync(CatalogMethods.Register, OnNode with { Check = Alive });
        var transaction = await server.TryAsync(TxnMethods.Apply, SetBoth());

        Assert.StartsWith("The write uses Ports, which", ports.Error?.Text, StringComparison.Ordinal);
        Assert.StartsWith("The write uses SessionName, which", check.Error?.Text, StringComparison.Ordinal);
        Assert.StartsWith(
            "The write uses Ports in a transaction, Ports, SessionName in a transaction, SessionName, which",
            transaction.Error?.Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Downgrade_report_lists_stored_fields_that_Consul_lacks()
    {
        await using var server = await RunningServer.StartAsync();
        await server.CallAsync(CatalogMethods.Register, OnNode);
        Assert.Null((await server.CallAsync(TxnMethods.Apply, SetBoth())).Errors);

        var report = await server.CallAsync(VerificationMethods.DowngradeReport, new());

        Assert.Equal(
            ["service n/web Ports", "check n/alive SessionName"],
            report.Obstacles?.Select(static it => $"{it.Kind} {it.Name} {it.Uses}")
        );
    }

    [Theory]
    [InlineData("1.19.2", "n/alive")]
    [InlineData("1.22.1", null)]
    public async Task Downgrade_report_lists_a_session_check_without_a_name_before_Consul_1_22(
        string release,
        string? name
    )
    {
        await using var server = await RunningServer.StartAsync();
        await server.CallAsync(CatalogMethods.Register, OnNode with { Check = Alive with { Definition = new() } });

        var report = await server.CallAsync(VerificationMethods.DowngradeReport, new() { ConsulRelease = release });

        Assert.Equal(name, report.Obstacles?.SingleOrDefault()?.Name);
    }

    [Theory]
    [InlineData(false, 0, 2)]
    [InlineData(true, 80, null)]
    public void Import_keeps_named_ports_unless_a_Consul_server_is_a_member(bool hasConsulServer, int port, int? count)
    {
        var sent = new CheckServiceNode
        {
            Node = new() { Name = "n" },
            Service = NamedPorts.Normalize(Web),
        };

        var imported = Assert.Single(ImportRules.Rewritten("east", [sent], hasConsulServer)).Service;

        Assert.Equal((port, count), (imported.Port, imported.Ports?.Count));
    }

    private static NodeService ServiceWith(string fields) =>
        GoJson.Decode<NodeService>(Encoding.UTF8.GetBytes($"{{'Service':'web',{fields}}}".Replace('\'', '"')));

    private static TxnRequest SetBoth() =>
        new()
        {
            Ops =
            [
                new TxnOp
                {
                    Service = new()
                    {
                        Verb = TxnVerb.Set,
                        Node = "n",
                        Service = Web,
                    },
                },
                new TxnOp
                {
                    Check = new() { Verb = TxnVerb.Set, Check = Alive },
                },
            ],
        };
}
