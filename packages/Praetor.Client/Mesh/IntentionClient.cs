namespace Praetor.Client;

public partial class IntentionClient
{
    /// <summary>
    /// Creates or replaces the intention with this source and destination. <c>PUT /v1/connect/intentions/exact</c>.
    /// </summary>
    public virtual Task<WriteResult> PutAsync(
        Intention intention,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        Transport.WriteAsync(
            new ApiRequest(HttpMethod.Put, "connect/intentions/exact", OptionRules.IntentionsPut.Check(options))
                .WithJson(intention)
                .With("source", intention.SourceName)
                .With("destination", intention.DestinationName),
            cancellationToken
        );
}
