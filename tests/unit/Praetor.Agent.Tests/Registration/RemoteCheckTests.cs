using System.Text;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Agent.Local;
using Praetor.Agent.Registration;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Services;
using Xunit;

namespace Praetor.Agent.Tests.Registration;

/// <summary>
/// Bug: from another host, a service's token registered an HTTP check at a server, and read its loopback ports.
/// </summary>
public sealed class RemoteCheckTests
{
    private const string Ttl = "'Check':{'TTL':'1m'}";

    private static readonly LocalView View = LocalView.Empty.With(
        new ServiceEntry
        {
            Service = new NodeService { ID = "probed", Service = "blog" },
        }
    );

    [Theory]
    [InlineData("'HTTP':'http://127.0.0.1/','Interval':'1s'", true)]
    [InlineData("'TCP':'127.0.0.1:22','Interval':'1s'", true)]
    [InlineData("'UDP':'127.0.0.1:53','Interval':'1s'", true)]
    [InlineData("'GRPC':'127.0.0.1:1','Interval':'1s'", true)]
    [InlineData("'H2PING':'127.0.0.1:1','Interval':'1s'", true)]
    [InlineData("'Args':['id'],'Interval':'1s'", true)]
    [InlineData("'Args':['id'],'DockerContainerID':'c','Interval':'1s'", true)]
    [InlineData("'OSService':'sshd','Interval':'1s'", true)]
    [InlineData("'TTL':'1m'", false)]
    [InlineData("'AliasService':'db'", false)]
    public void Probe_needs_node_write_wherever_it_is_defined(string fields, bool needsNodeWrite)
    {
        var check = "{" + fields + "}";
        var standalone = Json<CheckDefinition>($"'Name':'c','ServiceID':'probed',{fields}");

        AssertPermissions(needsNodeWrite, it => it.Register(standalone));
        AssertService(needsNodeWrite, $"'Check':{check}");
        AssertService(needsNodeWrite, $$"""{{Ttl}},'Checks':[{'TTL':'1m'},{{check}}]""");
        AssertService(needsNodeWrite, $$"""'Connect':{'SidecarService':{'Token':'other','Check':{{check}} } }""");
    }

    [Fact]
    public void Default_check_of_a_sidecar_needs_node_write() =>
        AssertService(needsNodeWrite: true, Ttl + ",'Connect':{'SidecarService':{}}");

    private static void AssertService(bool needsNodeWrite, string fields) =>
        AssertPermissions(needsNodeWrite, it => it.Register(Json<ServiceDefinition>($"'Name':'blog',{fields}")));

    private static void AssertPermissions(
        bool needsNodeWrite,
        Func<RegistrationPermissions, RegistrationFault?> register
    )
    {
        var fault = register(BuildPermissions(writableNode: "other", isRemote: true));

        Assert.Equal(needsNodeWrite ? RegistrationFaultKind.Denied : null, fault?.Kind);
        Assert.Null(register(BuildPermissions(writableNode: "s1", isRemote: true)));
        Assert.Null(register(BuildPermissions(writableNode: "other", isRemote: false)));
    }

    private static RegistrationPermissions BuildPermissions(string writableNode, bool isRemote)
    {
        var policy = $$"""
            service "blog" { policy = "write" }
            node "{{writableNode}}" { policy = "write" }
            """;
        Assert.True(PolicyParser.TryParse(policy, out var rules, out _));
        var authorizer = new Authorizer(new RuleSet(rules, allowsByDefault: false), "a");
        return new RegistrationPermissions(authorizer, View, "s1") { ProbesNeedNodeWrite = isRemote };
    }

    private static T Json<T>(string fields)
        where T : IJsonRecord<T> => GoJson.Decode<T>(Encoding.UTF8.GetBytes("{" + fields.Replace('\'', '"') + "}"));
}
