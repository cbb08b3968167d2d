using System.Runtime.CompilerServices;
using Praetor.Dns.Answers;
using Praetor.Dns.Messages;
using Praetor.Foundation;
using Praetor.Model.Catalog;

namespace Praetor.Dns.Questions;

/// <summary>A domain that the agent serves, with a cache of the encoded records of nodes and instances.</summary>
internal sealed class Zone
{
    private readonly ConditionalWeakTable<CheckServiceNode, InstanceRecords> _instances = [];
    private readonly ConditionalWeakTable<InstanceList, ServiceRecords> _lists = [];
    private readonly ConditionalWeakTable<Node, NodeRecords> _nodes = [];

    // The delegates are cached, because a lambda at the call site would allocate on every call.
    private readonly ConditionalWeakTable<CheckServiceNode, InstanceRecords>.CreateValueCallback _encodeInstance;
    private readonly ConditionalWeakTable<InstanceList, ServiceRecords>.CreateValueCallback _encodeList;
    private readonly ConditionalWeakTable<Node, NodeRecords>.CreateValueCallback _encodeNode;

    private readonly DnsSettings _settings;

    /// <param name="domain">Its name, as configured.</param>
    /// <param name="settings">Control the translation of WAN addresses.</param>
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

    /// <summary>The MNAME field of the SOA record.</summary>
    public byte[] Master { get; }

    /// <summary>The RNAME field of the SOA record.</summary>
    public byte[] Contact { get; }

    /// <summary>Whether responses use the WAN addresses of this node and its services.</summary>
    public bool IsAcrossWan(Node node) =>
        _settings.TranslateWanAddresses && (node.PeerName.Length > 0 || node.Datacenter != _settings.Datacenter);

    /// <summary>
    /// Returns the encoded records of the instances, cached by object identity. The state store returns the same
    /// objects until they change, so only the first query after a change encodes them.
    /// </summary>
    public ServiceRecords GetRecords(IReadOnlyList<CheckServiceNode> instances) =>
        instances is InstanceList list ? _lists.GetValue(list, _encodeList) : Encode(instances);

    /// <summary>Returns the encoded records of a node, cached by object identity.</summary>
    public NodeRecords GetRecords(Node node) => _nodes.GetValue(node, _encodeNode);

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
