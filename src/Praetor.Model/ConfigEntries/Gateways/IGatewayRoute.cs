namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>
/// What the binding to an api gateway needs to know of an <see cref="HttpRoute"/> or a <see cref="TcpRoute"/>.
/// </summary>
public interface IGatewayRoute
{
    string Name { get; }

    /// <summary>The gateways to which the route binds itself.</summary>
    IReadOnlyList<EntryReference>? Parents { get; }

    EntryStatus Status { get; }

    /// <summary>The services to which it sends traffic, in its order and with repetitions.</summary>
    IEnumerable<string> ServiceNames();
}
