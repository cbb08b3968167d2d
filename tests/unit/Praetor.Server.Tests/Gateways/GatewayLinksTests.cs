using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Server.Gateways;
using Praetor.State;
using Praetor.State.Watches;
using Xunit;

namespace Praetor.Server.Tests.Gateways;

public sealed class GatewayLinksTests
{
    private readonly StateStore _store = new();
    private ulong _index;

    [Fact]
    public void Wildcard_of_an_ingress_gateway_follows_the_mesh_and_the_protocol()
    {
        Write(
            ConfigEntryKinds.IngressGateway,
            new IngressGateway
            {
                Name = "in",
                Listeners =
                [
                    new()
                    {
                        Port = 80,
                        Protocol = "http",
                        Services = [new() { Name = "*" }],
                    },
                ],
            }
        );
        Write(ConfigEntryKinds.ServiceDefaults, new ServiceDefaults { Name = "web", Protocol = "http" });
        Register(new() { Service = "in", Kind = ServiceKinds.IngressGateway });
        Register(new() { Service = "in", ID = "without-a-kind" });
        Register(new() { Service = "web" });

        Assert.Equal(
            ("web", 2),
            After(() =>
                Register(
                    new()
                    {
                        Service = "p",
                        Port = 1,
                        Kind = ServiceKinds.ConnectProxy,
                        Proxy = new() { DestinationServiceName = "web" },
                    }
                )
            )
        );
        Assert.Equal(
            ("", 0),
            After(() =>
                Write(ConfigEntryKinds.ServiceDefaults, new ServiceDefaults { Name = "web", Protocol = "grpc" })
            )
        );
    }

    [Fact]
    public void Link_by_name_takes_precedence_over_the_wildcard_of_a_terminating_gateway()
    {
        Write(
            ConfigEntryKinds.TerminatingGateway,
            new TerminatingGateway
            {
                Name = "out",
                Services = [new() { Name = "*" }, new() { Name = "db", Sni = "own" }],
            }
        );
        Write(
            ConfigEntryKinds.ServiceDefaults,
            new ServiceDefaults
            {
                Name = "far",
                Destination = new() { Port = 1 },
            }
        );
        Register(new() { Service = "db" });
        Register(
            new()
            {
                Service = "native",
                Connect = new() { Native = true },
            }
        );

        Assert.Equal(
            [("db", "own", "service"), ("far", "", "destination")],
            new GatewayLinks(_store.View(), null)
                .ListForGateway("OUT")
                .Value.Select(static it => (it.Service.Name, it.Sni, it.ServiceKind))
        );
    }

    /// <summary>
    /// The services of the ingress gateway and its instances for web after a change, which must wake both queries and
    /// raise their indexes.
    /// </summary>
    private (string Services, int Instances) After(Action change)
    {
        using var linksWatch = new WatchSet();
        using var instancesWatch = new WatchSet();
        new GatewayLinks(_store.View(), linksWatch).ListForGateway("in");
        new GatewayLinks(_store.View(), instancesWatch).IngressInstances("web");
        Task[] woken = [linksWatch.Changed, instancesWatch.Changed];
        change();

        var after = new GatewayLinks(_store.View(), null);
        var (links, instances) = (after.ListForGateway("in"), after.IngressInstances("web"));
        Assert.All(woken, static it => Assert.True(it.IsCompleted));
        Assert.Equal((_index, _index), (links.Index, instances.Index));
        return (string.Join(' ', links.Value.Select(static it => it.Service.Name)), instances.Value.Count);
    }

    private void Write<T>(string kind, T entry)
        where T : Foundation.Wire.IWireRecord<T> => Apply(it => it.SetConfigEntry(ConfigEntry.Create(kind, entry)));

    private void Register(NodeService service) =>
        Apply(it =>
            it.EnsureRegistration(
                new RegisterRequest
                {
                    Node = "n",
                    Address = "10.0.0.1",
                    Service = service with { ID = service.ID + service.Service },
                }
            )
        );

    private void Apply(Func<StateTransaction, WriteOutcome> write)
    {
        using var transaction = _store.Begin(++_index);
        Assert.Null(write(transaction).Rejection);
        transaction.Commit();
    }
}
