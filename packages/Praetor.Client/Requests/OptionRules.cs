namespace Praetor.Client;

/// <summary>
/// The options that one method accepts. An agent ignores a parameter that an endpoint lacks, so a call would otherwise
/// do something else than its code says. The generated part of this class has a field for each method.
/// </summary>
/// <param name="method">The name of the method, for the error message.</param>
/// <param name="ownClass">The method's own options class, or null.</param>
/// <param name="parameters">The parameters of the common options that the endpoint has.</param>
internal sealed partial class OptionRules(string method, Type? ownClass, string[] parameters)
{
    /// <summary>The client cannot know the endpoint of a raw request, so it sends all common options.</summary>
    public static readonly OptionRules Raw = new(
        "PraetorClient.SendAsync",
        null,
        ["dc", "stale", "consistent", "max_stale", "leader", "index", "wait", "cached"]
    );

    /// <summary>Returns the options, or throws an <see cref="ArgumentException"/>.</summary>
    public RequestOptions? Check(RequestOptions? options) =>
        options is not null && FindProblem(options) is { } problem
            ? throw new ArgumentException($"{method} {problem}", nameof(options))
            : options;

    private string? FindProblem(RequestOptions options)
    {
        if (options.BelongsToOperation && options.GetType() != ownClass)
        {
            return $"does not accept {options.GetType().Name}, because that class belongs to another operation.";
        }

        if (FindUnsupported(options) is { } name)
        {
            return $"does not support {name}, because its endpoint would ignore it.";
        }

        return
            options
                is QueryOptions { UseCache: false }
                    and not QueryOptions { CacheMaxAge: null, CacheStaleIfError: null }
            ? "supports CacheMaxAge and CacheStaleIfError only together with UseCache."
            : null;
    }

    private string? FindUnsupported(RequestOptions options) =>
        options switch
        {
            // An empty name means the agent's own datacenter.
            { Datacenter: not (null or "") } when Lacks("dc") => "the option Datacenter",
            QueryOptions { Consistency: Consistency.Stale } when Lacks("stale") => "Consistency.Stale",
            QueryOptions { Consistency: Consistency.Consistent } when Lacks("consistent") => "Consistency.Consistent",
            QueryOptions { Consistency: Consistency.Leader } when Lacks("leader") => "Consistency.Leader",
            QueryOptions { MaxStale: not null } when Lacks("max_stale") => "the option MaxStale",
            QueryOptions { IsWaiting: true } when Lacks("index") => "a watch or the option WaitIndex",
            QueryOptions { HasWaitTime: true } when Lacks("wait") => "the option WaitTime",
            QueryOptions { UseCache: true } when Lacks("cached") => "the option UseCache",
            _ => null,
        };

    private bool Lacks(string parameter) => !parameters.Contains(parameter);
}
