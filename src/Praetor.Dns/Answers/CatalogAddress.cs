using System.Net.Sockets;
using Praetor.Dns.Messages;
using Praetor.Foundation.Network;
using Praetor.Model.Catalog;

namespace Praetor.Dns.Answers;

/// <summary>An address from the catalog: an IP address, a host name, or neither.</summary>
internal sealed class CatalogAddress
{
    /// <summary>Parses an address of the catalog, which may also be a host name.</summary>
    /// <param name="text">As registered.</param>
    public CatalogAddress(string text)
    {
        Text = text;
        if (IPText.TryParse(text, out var ip))
        {
            ip = ip.Unmap();
            Data = ip.GetAddressBytes();
            Type = ip.AddressFamily == AddressFamily.InterNetwork ? RecordType.A : RecordType.Aaaa;
        }
        else if (text.Length > 0)
        {
            HostName = DnsName.FromText(text);
        }
    }

    /// <summary>The address as it was registered.</summary>
    public string Text { get; }

    /// <summary>The bytes of the IP address, or null if the text is not an IP address.</summary>
    public byte[]? Data { get; }

    /// <summary>A or AAAA. It is set only for an IP address.</summary>
    public RecordType Type { get; }

    /// <summary>The host name in wire format, or null if the text is not a host name.</summary>
    public byte[]? HostName { get; }
}

/// <summary>The addresses of a node or an instance. The query type selects one of them.</summary>
/// <param name="Default">The address for query types other than A and AAAA.</param>
/// <param name="V4">The tagged IPv4 address, or else the plain address.</param>
/// <param name="V6">The tagged IPv6 address, or else the plain address.</param>
internal sealed record Addresses(CatalogAddress Default, CatalogAddress V4, CatalogAddress V6)
{
    public static Addresses Parse(AddressChoice choice)
    {
        var any = new CatalogAddress(choice.Any);
        return new Addresses(
            any,
            choice.IPv4 == choice.Any ? any : new CatalogAddress(choice.IPv4),
            choice.IPv6 == choice.Any ? any : new CatalogAddress(choice.IPv6)
        );
    }

    public CatalogAddress For(RecordType type) =>
        type switch
        {
            RecordType.A => V4,
            RecordType.Aaaa => V6,
            _ => Default,
        };
}
