using System.Text;
using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Model.Catalog;

namespace Praetor.Dns.Answers;

/// <summary>The encoded record data of a node in one zone.</summary>
internal sealed class NodeRecords
{
    // A character string of a TXT record has one byte for its length (RFC 1035 section 3.3.14).
    private const int TextLengthMax = 255;
    private const string PlainPrefix = "rfc1035-";

    public NodeRecords(Zone zone, Node node)
    {
        var place = node.PeerName.Length > 0 ? $"{node.PeerName}.peer" : node.Datacenter;
        Name = DnsName.FromText($"{node.Name}.node.{place}.{zone.Text}");
        Addresses = Addresses.Parse(AddressChoice.Choose(node.Address, node.TaggedAddresses, zone.IsAcrossWan(node)));
        IsTranslated = Addresses.Default.Text != node.Address;
        Texts = [.. (node.Meta ?? new SortedList<string, string>()).Select(pair => Encode(pair.Key, pair.Value))];
    }

    /// <summary>The node's full DNS name in wire format, or null if that name would be invalid.</summary>
    public byte[]? Name { get; }

    public Addresses Addresses { get; }

    /// <summary>
    /// Whether a tagged address has replaced the registered address, which <see cref="Name"/> stands for.
    /// </summary>
    public bool IsTranslated { get; }

    /// <summary>Its meta data, each as the data of a TXT record.</summary>
    public IReadOnlyList<byte[]> Texts { get; }

    /// <summary>
    /// Encodes a pair as an RFC 1464 attribute. If the key starts with <c>rfc1035-</c>, encodes only the value.
    /// </summary>
    private static byte[] Encode(string key, string value)
    {
        var text = key.StartsWith(PlainPrefix, StringComparison.OrdinalIgnoreCase)
            ? value
            : $"{Escape(key)}={value.Replace("`", "``", StringComparison.Ordinal)}";
        var bytes = Encoding.UTF8.GetBytes(text);
        var data = new List<byte>(bytes.Length + 1);
        var position = 0;
        do
        {
            var length = Math.Min(TextLengthMax, bytes.Length - position);
            data.Add((byte)length);
            data.AddRange(bytes.AsSpan(position, length));
            position += length;
        } while (position < bytes.Length);

        return [.. data];
    }

    private static string Escape(string key)
    {
        var escaped = new StringBuilder();
        var inner = key.Trim(' ');
        var leading = key.Length - key.TrimStart(' ').Length;
        escaped.Insert(0, "` ", leading);
        escaped.Append(inner.Replace("`", "``", StringComparison.Ordinal).Replace("=", "`=", StringComparison.Ordinal));
        return escaped.Insert(escaped.Length, "` ", key.Length - leading - inner.Length).ToString();
    }
}
