namespace Praetor.Client;

internal static class Transaction
{
    public static async Task<TransactionResult> ApplyAsync(
        ApiTransport transport,
        IEnumerable<TransactionOperation> operations,
        RequestOptions? options,
        CancellationToken cancellationToken
    )
    {
        var steps = ApiRequest
            .Require(operations)
            .Select(it => new TransactionStep(
                it as KeyValueOperation,
                it as NodeOperation,
                it as ServiceOperation,
                it as CheckOperation
            ))
            .ToArray();
        if (steps.Select(it => it.KV?.FindProblem()).FirstOrDefault(it => it is not null) is { } problem)
        {
            throw new ArgumentException(problem, nameof(operations));
        }

        var request = new ApiRequest(HttpMethod.Put, "txn", OptionRules.Transact.Check(options)).WithJson(steps);
        var response = await transport
            .QueryAsync<TransactionResponse>(request, cancellationToken)
            .ValueAsync()
            .ConfigureAwait(false);
        var results = response.Results ?? [];
        return new()
        {
            Keys = [.. results.Select(it => it?.KV).OfType<KeyValueEntry>()],
            Nodes = [.. results.Select(it => it?.Node).OfType<CatalogNode>()],
            Services = [.. results.Select(it => it?.Service).OfType<ServiceInstance>()],
            Checks = [.. results.Select(it => it?.Check).OfType<CheckResult>()],
        };
    }
}

internal sealed record TransactionStep(
    KeyValueOperation? KV,
    NodeOperation? Node,
    ServiceOperation? Service,
    CheckOperation? Check
);

internal sealed record TransactionResponse(StepResult?[]? Results);

internal sealed record StepResult(KeyValueEntry? KV, CatalogNode? Node, ServiceInstance? Service, CheckResult? Check);
