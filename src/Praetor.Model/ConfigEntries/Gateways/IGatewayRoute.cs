namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>
/// The members of an <see cref="HttpRoute"/> or a <see cref="TcpRoute"/> that are needed to bind it to an API gateway.
/// </summary>
public interface IGatewayRoute
{
    string Name { get; }

    /// <summary>The gateways to which the route binds itself.</summary>
    IReadOnlyList<EntryReference>? Parents { get; }

    EntryStatus Status { get; }

    /// <summary>Returns the route's destination services in order, including duplicates.</summary>
    IEnumerable<string> ServiceNames();
}
