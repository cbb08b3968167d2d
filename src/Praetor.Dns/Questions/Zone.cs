using System.Runtime.CompilerServices;
using Praetor.Dns.Answers;
using Praetor.Dns.Messages;
using Praetor.Foundation;
using Praetor.Model.Catalog;

namespace Praetor.Dns.Questions;

/// <summary>A domain the agent answers for, with the records that catalog entries have in it.</summary>
internal sealed class Zone
{
    private readonly ConditionalWeakTable<CheckServiceNode, InstanceRecords> _instances = [];
    private readonly ConditionalWeakTable<InstanceList, ServiceRecords> _lists = [];
    private readonly ConditionalWeakTable<Node, NodeRecords> _nodes = [];

    // Made once: a lambda at the call would be one more object for each instance of each answer.
    private readonly ConditionalWeakTable<CheckServiceNode, InstanceRecords>.CreateValueCallback _encodeInstance;
    private readonly ConditionalWeakTable<InstanceList, ServiceRecords>.CreateValueCallback _encodeList;
    private readonly ConditionalWeakTable<Node, NodeRecords>.CreateValueCallback _encodeNode;

    private readonly DnsSettings _settings;

    /// <param name="domain">Its name, as configured.</param>
    /// <param name="settings">Say which addresses nodes of other datacenters have.</param>
    public Zone(string domain, DnsSettings settings)
    {
        _settings = settings;
        Text = domain.Trim('.').ToLowerInvariant();
        Name = Require(Text);
        Master = Require($"ns.{Text}");
        Contact = Require($"hostmaster.{Text}");
        _encodeInstance = instance => new InstanceRecords(this, instance);
        _encodeList = Encode;
        _encodeNode = node => new NodeRecords(this, node);
    }

    /// <summary>Its name in lower case, without the last dot.</summary>
    public string Text { get; }

    /// <summary>Its name on the wire.</summary>
    public byte[] Name { get; }

    /// <summary>The first name in its SOA.</summary>
    public byte[] Master { get; }

    /// <summary>The second name in its SOA.</summary>
    public byte[] Contact { get; }

    /// <summary>Whether answers have the addresses of a node and of its services that are tagged for the WAN.</summary>
    public bool IsAcrossWan(Node node) =>
        _settings.TranslateWanAddresses && node.PeerName.Length == 0 && node.Datacenter != _settings.Datacenter;

    /// <summary>
    /// What instances contribute to answers. The state gives out the same objects until a part of them changes, so this
    /// is encoded once for each change, by the first question after it.
    /// </summary>
    public ServiceRecords RecordsOf(IReadOnlyList<CheckServiceNode> instances) =>
        instances is InstanceList list ? _lists.GetValue(list, _encodeList) : Encode(instances);

    /// <summary>What a node contributes to answers; kept as for instances.</summary>
    public NodeRecords RecordsOf(Node node) => _nodes.GetValue(node, _encodeNode);

    private ServiceRecords Encode(IReadOnlyList<CheckServiceNode> instances)
    {
        var records = new InstanceRecords[instances.Count];
        for (var i = 0; i < records.Length; i++)
        {
            records[i] = _instances.GetValue(instances[i], _encodeInstance);
        }

        return new ServiceRecords(records);
    }

    private static byte[] Require(string name)
    {
        var wire = DnsName.FromText(name);
        Invariant.Check(wire is not null, "a configured domain is a name");
        return wire;
    }
}
