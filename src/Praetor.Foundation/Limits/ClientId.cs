using System.Net;

namespace Praetor.Foundation.Limits;

/// <summary>Decides which slots and which memory a client of the <see cref="FairQueue"/> uses.</summary>
public enum ClientLevel
{
    /// <summary>Each such client has its own slots, which are enough for all processors.</summary>
    Normal,

    /// <summary>
    /// Clients without a valid token under default deny. Together they use a quarter of the processors.
    /// </summary>
    Anonymous,

    /// <summary>TLS handshakes. Together they use half of the processors.</summary>
    Handshake,
}

/// <summary>Identifies a client of the <see cref="FairQueue"/>.</summary>
/// <param name="Name">The accessor ID of the client's token, or the client's <see cref="IPAddress"/>.</param>
public readonly record struct ClientId(object Name, ClientLevel Level)
{
    public static ClientId FromToken(string accessorId) => new(accessorId, ClientLevel.Normal);

    /// <param name="address">Null for a Unix socket, whose clients count as local.</param>
    public static ClientId FromAddress(IPAddress? address, ClientLevel level = ClientLevel.Normal) =>
        new(address ?? IPAddress.Loopback, level);

    public override string ToString() =>
        Level switch
        {
            ClientLevel.Anonymous => $"{Name} without a token",
            ClientLevel.Handshake => $"TLS handshakes of {Name}",
            _ => Name is string ? $"the token with accessor {Name}" : $"{Name}",
        };
}
