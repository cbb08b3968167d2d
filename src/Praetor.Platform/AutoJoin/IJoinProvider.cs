namespace Praetor.Platform.AutoJoin;

/// <summary>Discovers the addresses of a cluster's agents through an external API.</summary>
public interface IJoinProvider
{
    /// <summary>The addresses that match a query, with or without port.</summary>
    /// <exception cref="AutoJoinException">
    /// The query is invalid, or the API returns an error or no response.
    /// </exception>
    Task<IReadOnlyList<string>> FindAsync(JoinQuery query, CancellationToken cancellationToken);

    /// <summary>
    /// Which feature of the query Praetor does not support; null if it supports all of them. It sends no request.
    /// </summary>
    string? Validate(JoinQuery query) => null;
}
