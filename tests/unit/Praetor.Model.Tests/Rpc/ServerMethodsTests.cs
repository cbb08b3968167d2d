using System.Reflection;
using Praetor.Foundation;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Model.Tests.Rpc;

public sealed class ServerMethodsTests
{
    [Fact]
    public void Every_method_is_found_by_its_name()
    {
        Assert.All(ServerMethods.All, method => Assert.Same(method, ServerMethods.Find(method.Name)));
        Assert.Null(ServerMethods.Find("Kvs.Apply"));
    }

    [Fact]
    public void Every_method_that_is_declared_is_in_the_catalogue()
    {
        var declared = typeof(ServerMethods)
            .Assembly.GetTypes()
            .SelectMany(type => type.GetFields(BindingFlags.Public | BindingFlags.Static))
            .Where(field => field.FieldType.IsAssignableTo(typeof(RpcMethod)))
            .Select(field => field.GetValue(null))
            .OfType<RpcMethod>()
            .ToList();
        Assert.Empty(declared.Except(ServerMethods.All));
        Assert.Equal(187, declared.Count);
    }

    [Fact]
    public void Only_probes_and_vital_methods_are_exempt_from_limits()
    {
        Assert.Equal(
            [
                "ACL.PolicyResolve",
                "ACL.RoleResolve",
                "ACL.TokenRead",
                "Praetor.AgentReport",
                "Praetor.ReadIndex",
                "Session.Apply",
                "Session.Get",
                "Session.Renew",
            ],
            FindNames(CallPriority.Vital)
        );
        Assert.Equal(
            ["Praetor.Probe", "Status.Leader", "Status.Peers", "Status.Ping", "Status.RaftStats"],
            FindNames(CallPriority.Probe)
        );

        static IEnumerable<string> FindNames(CallPriority priority) =>
            ServerMethods.All.Where(it => it.Priority == priority).Select(it => it.Name).Order(StringComparer.Ordinal);
    }

    [Fact]
    public void Request_exposes_its_datacenter_and_token()
    {
        IServerRequest write = new KvsRequest { Datacenter = "dc2", Token = "secret" };
        IServerRequest read = new DCSpecificRequest { Datacenter = "dc3", Token = "other" };
        Assert.Equal(("dc2", "secret"), (write.Datacenter, write.Token));
        Assert.Equal(("dc3", "other"), (read.Datacenter, read.Token));
        Assert.Equal("", ((IServerRequest)new DatacentersRequest()).Datacenter);
        Assert.Equal("", ((IServerRequest)EmptyRequest.Empty).Token);
    }

    [Fact]
    public void Reply_keeps_its_fields_when_it_is_copied_through_its_base_type()
    {
        var reply = Respond(new IndexedNodes { Nodes = [] });
        Assert.Equal(7UL, reply.Index);
        Assert.Empty(reply.Nodes!);

        static T Respond<T>(T reply)
            where T : QueryMeta => reply with { Index = 7 };
    }

    [Fact]
    public void A_result_is_a_value_or_an_error()
    {
        IReadOnlyList<string> peers = ["a"];
        Assert.Same(peers, RpcResult.Success(peers).Value);
        RpcResult<bool> good = false;
        RpcResult<bool> bad = new RpcError(RpcErrorCode.NoLeader, WellKnownErrors.NoLeader);
        Assert.False(good.Value);
        Assert.Null(good.Error);
        Assert.True(good.TryGet(out _, out _));
        Assert.Equal("No cluster leader", bad.Error!.ToString());
        Assert.False(bad.TryGet(out _, out var error));
        Assert.Equal(RpcErrorKind.LeaderUnavailable, error.Kind);
        Assert.Equal("No cluster leader", bad.Match(value => value.ToString(), failed => failed.Text));
    }

    [Fact]
    public void Reading_the_value_of_a_failed_or_default_result_breaks_an_invariant()
    {
        RpcResult<string> bad = new RpcError(RpcErrorCode.Internal, "x");
        Assert.Throws<InvariantException>(() => bad.Value);
        Assert.Throws<InvariantException>(() => default(RpcResult<string>).Value);
        Assert.Throws<InvariantException>(() => default(RpcResult<string>).TryGet(out _, out _));
    }

    [Fact]
    public void A_request_that_is_nil_is_an_empty_one()
    {
        var reader = new Foundation.Wire.MsgPackReader([0xc0]);
        Assert.Equal(new RegisterRequest(), CatalogMethods.Register.RequestCodec.Read(ref reader));
    }
}
