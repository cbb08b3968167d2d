using System.Net;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Operations;
using Praetor.Model.Proxies;
using Praetor.Model.Versions;
using Praetor.State.Operations;
using Xunit;

namespace Praetor.State.Tests.Mesh;

/// <summary>
/// The rules of virtual addresses that the recorded log of Consul does not reach; the server's tests replay that log.
/// </summary>
public sealed class VirtualIPTests
{
    private readonly StateStoreTesting _state = new();

    public VirtualIPTests()
    {
        foreach (var fact in (string[])[FeatureFlags.VirtualIPs, FeatureFlags.GatewayVirtualIPs])
        {
            _state.Apply(it => it.SetSystemMetadata(new SystemMetadataEntry { Key = fact, Value = "true" }));
        }

        _state.Register("n");
    }

    [Fact]
    public void Virtual_IP_is_released_when_a_gateway_without_instances_drops_the_service()
    {
        SetGateway("out", "a", "b");
        SetGateway("out", "b");
        Assert.Equal((false, true), (HasAddress("a"), HasAddress("b")));
    }

    // A discovery chain lost its address without a new index, so a blocking query kept the released address.
    [Fact]
    public void The_index_rises_when_a_service_loses_its_virtual_IP()
    {
        SetGateway("out", "a");
        var before = _state.Now.VirtualIPs(null, "a");
        SetGateway("out");
        var after = _state.Now.VirtualIPs(null, "a");
        Assert.Null(after.Value);
        Assert.True(after.Index > before.Index);
    }

    [Fact]
    public void Virtual_IP_of_a_dropped_service_is_kept_while_a_proxy_serves_it()
    {
        SetGateway("out", "a");
        Register(
            new()
            {
                ID = "p",
                Service = "p",
                Kind = ServiceKinds.ConnectProxy,
                Proxy = new ConnectProxyConfig { DestinationServiceName = "a" },
            }
        );
        SetGateway("out");
        Assert.True(HasAddress("a"));
    }

    [Fact]
    public void Virtual_IP_is_kept_until_the_last_gateway_drops_the_service()
    {
        SetGateway("one", "a");
        SetGateway("two", "a");
        SetGateway("one");
        Assert.True(HasAddress("a"));
        SetGateway("two");
        Assert.False(HasAddress("a"));
    }

    [Fact]
    public void Gateway_instances_lose_their_virtual_IPs_when_the_gateway_has_no_linked_services()
    {
        SetGateway("out", "a");
        Register(
            new()
            {
                ID = "out",
                Service = "out",
                Kind = ServiceKinds.TerminatingGateway,
            }
        );
        Assert.Equal(["consul-virtual:a"], _state.Now.FindService("n", "out", peer: "")?.TaggedAddresses?.Keys);
        SetGateway("out");
        Assert.Empty(_state.Now.FindService("n", "out", peer: "")?.TaggedAddresses?.Keys ?? []);
    }

    [Theory]
    [InlineData(ServiceKinds.IngressGateway)]
    [InlineData(ServiceKinds.Typical)]
    public void Terminating_gateway_entry_gives_its_addresses_to_instances_of_any_kind(string kind)
    {
        Register(
            new()
            {
                ID = "edge",
                Service = "edge",
                Kind = kind,
            }
        );

        SetGateway("edge", "a");
        Assert.Equal(["consul-virtual:a"], _state.Now.FindService("n", "edge", peer: "")?.TaggedAddresses?.Keys);

        SetGateway("edge", "b");
        Assert.Equal(["consul-virtual:b"], _state.Now.FindService("n", "edge", peer: "")?.TaggedAddresses?.Keys);
    }

    [Theory]
    [InlineData(ConfigEntryKinds.ServiceDefaults)]
    [InlineData(ConfigEntryKinds.ServiceResolver)]
    [InlineData(ConfigEntryKinds.ServiceRouter)]
    [InlineData(ConfigEntryKinds.ServiceSplitter)]
    [InlineData(ConfigEntryKinds.ServiceIntentions)]
    public void Entry_keeps_the_address_after_the_last_instance_until_it_is_deleted(string kind)
    {
        Register(Native("a"));
        // Routers and splitters need HTTP, and a splitter needs a split.
        var http = new ProxyDefaults
        {
            Name = ProxyDefaults.Global,
            Config = new Dictionary<string, object?> { ["protocol"] = "http" },
        };
        var content = EncodedRecord.Empty.With("Name"u8, "a").With("Splits"u8, [EncodedRecord.Empty]);
        _state.Apply(it => it.SetConfigEntry(ConfigEntry.Create(http.Kind, http)));
        _state.Apply(it => it.SetConfigEntry(new ConfigEntry(kind, content)));
        _state.Apply(it => it.DeleteService("n", "id", peer: ""));
        Assert.True(HasAddress("a"));
        _state.Apply(it => it.DeleteConfigEntry(kind, "a"));
        Assert.False(HasAddress("a"));
    }

    [Fact]
    public void Instance_that_is_registered_under_another_name_releases_nothing()
    {
        Register(Native("a"));
        Register(Native("b"));
        Assert.Equal((true, true), (HasAddress("a"), HasAddress("b")));
    }

    /// <summary>
    /// Bug: the entry ended every server, also at each start. Most released addresses are lost, so one token can use up
    /// the range.
    /// </summary>
    [Fact]
    public void Service_gets_no_address_when_the_range_is_used_up()
    {
        var counter = new FreeVirtualIP
        {
            IP = IPAddress.Parse("::ffff:15.255.255.252").GetAddressBytes(),
            IsCounter = true,
        };
        var records = _state.Now.EncodeRecords(_state.Index).SelectMany(static it => it.ToArray());
        var restore = _state.Store.BeginRestore();
        restore.Read([.. records, (byte)MessageType.FreeVirtualIP, .. WireRecords.Encode(counter)]);
        restore.Commit();

        Register(Native("a"));
        Register(Native("b"));

        Assert.Equal((true, false), (HasAddress("a"), HasAddress("b")));
    }

    /// <summary>Bug: the next service got the address that the sidecar still advertised.</summary>
    [Theory]
    [InlineData("1 auto 0", true, false)]
    [InlineData("1 auto 0", false, false)]
    [InlineData("2 auto 0", true, true)]
    [InlineData("2 auto 0", false, true)]
    public void Proxy_keeps_the_address_of_its_service_from_version_2(string version, bool hasEntry, bool isKept)
    {
        SetVersion(version);
        Register(Proxy("p"));
        if (hasEntry)
        {
            var entry = ConfigEntry.Create(ConfigEntryKinds.ServiceDefaults, new ServiceDefaults { Name = "a" });
            _state.Apply(it => it.SetConfigEntry(entry));
            _state.Apply(it => it.DeleteConfigEntry(entry.Kind, "a"));
        }
        else
        {
            Register(new() { ID = "a", Service = "a" });
            _state.Apply(it => it.DeleteService("n", "a", peer: ""));
        }

        Assert.Equal(isKept, HasAddress("a"));
    }

    [Theory]
    [InlineData("1 auto 0", true)]
    [InlineData("2 auto 0", false)]
    public void Last_proxy_releases_the_address_from_version_2(string version, bool isKept)
    {
        SetVersion(version);
        Register(Proxy("p"));
        Register(Proxy("q"));

        _state.Apply(it => it.DeleteService("n", "p", peer: ""));
        Assert.True(HasAddress("a"));
        _state.Apply(it => it.DeleteService("n", "q", peer: ""));
        Assert.Equal(isKept, HasAddress("a"));
    }

    private void SetVersion(string version) =>
        _state.Apply(it => it.SetSystemMetadata(new() { Key = VersionRecord.MetadataKey, Value = version }));

    private static NodeService Proxy(string id) =>
        new()
        {
            ID = id,
            Service = id,
            Kind = ServiceKinds.ConnectProxy,
            Proxy = new() { DestinationServiceName = "a" },
        };

    private static NodeService Native(string name) =>
        new()
        {
            ID = "id",
            Service = name,
            Connect = new ServiceConnect { Native = true },
        };

    private void Register(NodeService service) =>
        Assert.True(_state.Apply(it => it.EnsureService("n", service)).IsDone);

    private void SetGateway(string name, params string[] services)
    {
        var content = EncodedRecord
            .Empty.With("Name"u8, name)
            .With("Services"u8, [.. services.Select(it => EncodedRecord.Empty.With("Name"u8, it))]);
        _state.Apply(it => it.SetConfigEntry(new ConfigEntry(ConfigEntryKinds.TerminatingGateway, content)));
    }

    private bool HasAddress(string service) => _state.Now.VirtualIPs(null, service).Value is not null;
}
