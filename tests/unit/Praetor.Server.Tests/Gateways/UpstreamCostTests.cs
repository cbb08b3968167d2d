using Praetor.Model.Catalog;
using Praetor.Server.Mesh;
using Praetor.State;
using Xunit;
using static Praetor.Server.Tests.Running.MeshCalls;

namespace Praetor.Server.Tests.Gateways;

/// <summary>
/// A change of any intention wakes the queries of all transparent proxies. Their work is measured as allocated bytes.
/// </summary>
public sealed class UpstreamCostTests
{
    private readonly StateStore _store = new();
    private ulong _index;
    private int _services;

    /// <summary>Bug: each query read all intentions, names and defaults.</summary>
    [Theory]
    [InlineData(false, "s1 s2")]
    [InlineData(true, "")]
    public void Cost_of_the_query_does_not_grow_with_ten_times_as_many_services(bool areDestinations, string expected)
    {
        var amongFew = BytesAmong(30);

        Assert.InRange(BytesAmong(300), 0, amongFew + 1000);

        long BytesAmong(int services)
        {
            GrowTo(services);
            ListUpstreams("s9", areDestinations);
            var before = GC.GetAllocatedBytesForCurrentThread();
            var names = ListUpstreams("s0", areDestinations);
            var bytes = GC.GetAllocatedBytesForCurrentThread() - before;
            Assert.Equal(expected, string.Join(' ', names));
            return bytes;
        }
    }

    private IReadOnlyList<string> ListUpstreams(string service, bool areDestinations) =>
        new Topology(_store.View(), null, service, allowsByDefault: false).AllowedUpstreams(areDestinations).Value;

    /// <summary>Each service may call the next two.</summary>
    private void GrowTo(int services)
    {
        using var transaction = _store.Begin(++_index);
        for (; _services < services; _services++)
        {
            var name = $"s{_services}";
            var sources =
                $"'Sources':[{{'Name':'s{_services - 1}','Action':'allow'}},{{'Name':'s{_services - 2}','Action':'allow'}}]";
            var service = new NodeService { ID = name, Service = name };
            Assert.True(transaction.EnsureRegistration(new RegisterRequest { Node = "n", Service = service }).IsDone);
            Assert.True(transaction.SetConfigEntry(Entry("service-defaults", name)).IsDone);
            Assert.True(transaction.SetConfigEntry(Entry("service-intentions", name, sources)).IsDone);
        }

        transaction.Commit();
    }
}
