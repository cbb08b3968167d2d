using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Queries;
using Praetor.Xds.Secrets;
using Praetor.Xds.Sidecars;
using Praetor.Xds.Tests.Gateways;
using Xunit;

namespace Praetor.Xds.Tests.Sidecars;

public sealed class DirectTargetsTests
{
    /// <summary>Bug: the connection to such an instance left the proxy without mTLS, and failed.</summary>
    [Fact]
    public void Instance_outside_the_default_subset_can_be_dialed_directly()
    {
        var resolver = RenderedGateway.Entry<ServiceResolver>(
            ConfigEntryKinds.ServiceResolver,
            "{'Name':'a','DefaultSubset':'v1','Subsets':{'v1':{'Filter':'Service.Meta.version == 1'}}}"
        );
        Instance[] all =
        [
            new()
            {
                Host = "10.0.0.1",
                Port = 80,
                IsDialedDirectly = true,
            },
            new()
            {
                Host = "10.0.0.2",
                Port = 80,
                IsDialedDirectly = true,
            },
        ];
        var servers = new GivenNodes([resolver])
        {
            Peers = key =>
                key is MeshInstancesQuery query
                    ? new Instances("a", "dc1", query.Filter.Length > 0 ? all[..1] : all)
                    : null,
        };

        var state = servers.ResolveState(new DirectTargets(new ChainQuery("a"), "web", CertificateForm.Secrets));

        var target = Assert.Single(Assert.IsAssignableFrom<IReadOnlyList<DirectTarget>>(state.Value));
        Assert.Equal(["10.0.0.1", "10.0.0.2"], target.Addresses);
    }
}
