namespace Praetor.Platform.AutoJoin;

/// <summary>An API that knows the machines of a cluster.</summary>
public interface IJoinProvider
{
    /// <summary>The addresses that match a query, with or without port.</summary>
    /// <exception cref="AutoJoinException">The query is wrong, or the API refuses or does not answer.</exception>
    Task<IReadOnlyList<string>> FindAsync(JoinQuery query, CancellationToken cancellationToken);

    /// <summary>
    /// Which feature of the query Praetor does not support; null if it supports all of them. It sends no request.
    /// </summary>
    string? FaultOf(JoinQuery query) => null;
}
