using System.Net;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Watches;

/// <summary>
/// The types of <c>watch</c>: what they ask for, and the JSON of Consul's Go client, which handlers parse.
/// </summary>
public sealed class WatchTypeTests
{
    private const string Check = """
        {"Node":"alpha","CheckID":"serfHealth","Name":"Serf","Status":"passing","Notes":"","Output":"ok","ServiceID":"","ServiceName":"",
        "ServiceTags":[],"Type":"","Interval":"","Timeout":"","ExposedPort":0,"Definition":{},"CreateIndex":11,"ModifyIndex":12}
        """;

    private const string ShownCheck = """
        {
                "Node": "alpha",
                "CheckID": "serfHealth",
                "Name": "Serf",
                "Status": "passing",
                "Notes": "",
                "Output": "ok",
                "ServiceID": "",
                "ServiceName": "",
                "ServiceTags": [],
                "Type": "",
                "ExposedPort": 0,
                "Definition": {
                    "Interval": "0s",
                    "Timeout": "0s",
                    "DeregisterCriticalServiceAfter": "0s",
                    "HTTP": "",
                    "Header": null,
                    "Method": "",
                    "Body": "",
                    "TLSServerName": "",
                    "TLSSkipVerify": false,
                    "TCP": "",
                    "TCPUseTLS": false,
                    "UDP": "",
                    "GRPC": "",
                    "OSService": "",
                    "GRPCUseTLS": false
                },
                "CreateIndex": 11,
                "ModifyIndex": 12
            }
        """;

    [Theory]
    [InlineData("-state=passing", "/v1/health/state/passing")]
    [InlineData("-service=web", "/v1/health/checks/web")]
    [InlineData("-stale", "/v1/health/state/any?stale=")]
    public async Task Checks_watch_filters_by_service_or_by_status(string flag, string path)
    {
        var run = await CliRun.RunAsync(
            ["watch", "-type=checks", flag],
            [new Exchange($"GET {path}", HttpStatusCode.OK, $"[{Check}]")]
        );

        Assert.Empty(run.Agent.Surprises);
        Assert.Equal($"[\n    {ShownCheck}\n]\n", run.Output);
    }

    [Fact]
    public async Task Instances_of_a_service_have_the_form_of_the_Go_client()
    {
        const string Instance = """
            [{"Node":{"ID":"i","Node":"alpha","Address":"127.0.0.1","Datacenter":"dc1","TaggedAddresses":null,"Meta":null,"CreateIndex":1,
            "ModifyIndex":2},"Service":{"ID":"web","Service":"web","Tags":[],"Address":"","Meta":null,"Port":80,"Weights":{"Passing":1,
            "Warning":1},"EnableTagOverride":false,"Proxy":{"Mode":"","MeshGateway":{},"Expose":{}},"Connect":{},"PeerName":"",
            "CreateIndex":3,"ModifyIndex":4},"Checks":[]}]
            """;
        var run = await CliRun.RunAsync(
            ["watch", "-type=service", "-service=web", "-tag=a", "-tag=b", "-passingonly=true"],
            [new Exchange("GET /v1/health/service/web?passing=1&tag=a&tag=b", HttpStatusCode.OK, Instance)]
        );

        Assert.Empty(run.Agent.Surprises);
        Assert.Equal(
            """
            [{"Node":{"ID":"i","Node":"alpha","Address":"127.0.0.1","Datacenter":"dc1","TaggedAddresses":null,"Meta":null,
            "CreateIndex":1,"ModifyIndex":2},"Service":{"ID":"web","Service":"web","Tags":[],"Meta":null,"Port":80,"Address":"",
            "Weights":{"Passing":1,"Warning":1},"EnableTagOverride":false,"CreateIndex":3,"ModifyIndex":4,
            "Proxy":{"MeshGateway":{},"Expose":{}},"Connect":{}},"Checks":[]}]
            """.Replace("\n", "", StringComparison.Ordinal),
            run.Output.Replace(" ", "", StringComparison.Ordinal).Replace("\n", "", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Event_watch_reads_the_event_list_of_the_agent()
    {
        var run = await CliRun.RunAsync(
            ["watch", "-type=event", "-name=deploy"],
            [new Exchange("GET /v1/event/list?name=deploy", HttpStatusCode.OK, "[]")]
        );

        Assert.Equal((0, "[]\n"), (run.Exit, run.Output));
    }

    [Theory]
    [InlineData("service", null, "Must specify a single service to watch")]
    [InlineData("checks", "-service=a -state=passing", "Cannot specify service and state")]
    [InlineData("key", "-key=a -service=b -tag=c", "Invalid parameters: [service tag]")]
    [InlineData("agent_service", "-service=a", "Invalid parameters: [service]")]
    [InlineData("agent_service", null, "Type agent_service is not supported in the CLI tool")]
    [InlineData("connect_roots", null, "Type connect_roots is not supported in the CLI tool")]
    [InlineData("bogus", null, "Unsupported watch type: bogus")]
    public async Task Flags_that_do_not_fit_the_type_are_rejected(string type, string? flags, string error)
    {
        var run = await CliRun.RunAsync(["watch", $"-type={type}", .. flags?.Split(' ') ?? []]);

        Assert.Equal((1, error + "\n"), (run.Exit, run.Error));
    }
}
