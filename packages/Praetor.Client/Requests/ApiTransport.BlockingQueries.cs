namespace Praetor.Client;

// Keeps blocking queries within the agent's connection limit, and lets equal queries share a connection.
internal sealed partial class ApiTransport
{
    private readonly int _connectionLimit =
        options.ConnectionLimit > 0
            ? options.ConnectionLimit
            : throw new ArgumentException("The connection limit must be positive.", nameof(options));
    private readonly string _budgetName = $"{options.GetAddresses()[0]}".TrimEnd('/');

    /// <summary>Clients with equal identities may share queries. By default, a client shares only its own.</summary>
    public object Identity { get; init; } = new();

    /// <summary>Takes a place for a change stream, which shares its connection with nothing.</summary>
    public void Reserve(ConnectionReservation reservation) =>
        reservation.Take(_budgetName, new(reservation, null, "", default), _connectionLimit);

    private async Task<QueryResult<byte[]?>> RequestBlockingAsync(
        Uri agent,
        ApiRequest request,
        QueryOptions query,
        string? token,
        CancellationToken cancellationToken
    )
    {
        using var single = query.Reservation is null ? new ConnectionReservation() : null;
        var reservation = query.Reservation ?? single!; // One of the two is set.
        var configuredToken = query.Token ?? _token.Key;
        var anyIndex = BuildKey(_agents[0], request with { Options = query.After(1) }, configuredToken);
        reservation.Take(_budgetName, anyIndex, _connectionLimit);
        try
        {
            // The first query of a watch opens its connection, so that an agent at its limit rejects the new watch.
            var pool = reservation.NeedsConnection ? ConnectionPool.Waiting : ConnectionPool.Requests;
            var response =
                query.WaitIndex == 0
                    ? ExchangeAsync(agent, request, token, pool, cancellationToken)
                    : SharedQuery.JoinAsync(
                        BuildKey(agent, request, token),
                        abandoned => ExchangeAsync(agent, request, token, ConnectionPool.Waiting, abandoned),
                        cancellationToken
                    );
            var result = await response.ConfigureAwait(false);
            reservation.IsConfirmed = true;
            return result;
        }
        catch (PraetorException failure) when (!reservation.IsConfirmed && failure.IsTooManyConnections)
        {
            throw new PraetorConnectionLimitException(
                $"The agent at {agent.Authority} accepts no more connections from this address, and each different "
                    + $"watch or lock needs one. {PraetorConnectionLimitException.Advice}",
                failure
            );
        }
    }

    private QueryKey BuildKey(Uri agent, ApiRequest request, string? token)
    {
        using var message = request.ToMessage(agent, Datacenter, null);
        var url = $"{message.RequestUri?.AbsoluteUri} {message.Headers.CacheControl} {request.IsRaw}";
        return new(Identity, token, url, request.TimeoutWith(_timeout));
    }
}
