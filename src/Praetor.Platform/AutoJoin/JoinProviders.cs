namespace Praetor.Platform.AutoJoin;

/// <summary>
/// Finds the agents to join at a provider, for entries of <c>retry_join</c> such as
/// <c>provider=aws tag_key=consul tag_value=server</c>. The parameters are those of Consul:
/// https://developer.hashicorp.com/consul/docs/install/cloud-auto-join.
/// </summary>
public sealed class JoinProviders
{
    private readonly SortedList<string, IJoinProvider> _providers;
    private readonly Func<string, string?> _environment;

    /// <param name="seams">The providers' external dependencies.</param>
    /// <param name="others">Additional providers, by name.</param>
    public JoinProviders(AutoJoinSeams seams, params IEnumerable<(string Name, IJoinProvider Provider)> others)
    {
        _environment = seams.Environment;
        var api = new CloudApi(seams.Network);
        _providers = new SortedList<string, IJoinProvider>(StringComparer.Ordinal)
        {
            ["aws"] = new AwsInstances(seams),
            ["azure"] = new AzureInterfaces(api, new AzureTokens(seams.Network, seams.Environment).GetAsync),
            ["gce"] = new GoogleInstances(api, new GoogleTokens(api, seams)),
            ["k8s"] = new KubernetesPods(seams.Environment, seams.Connect),
        };
        foreach (var (name, provider) in others)
        {
            _providers.Add(name, provider);
        }
    }

    /// <summary>The addresses of the hosts that match an entry now.</summary>
    /// <exception cref="AutoJoinException">The lookup has failed. The message is for the operator.</exception>
    public async Task<IReadOnlyList<string>> FindAsync(string entry, CancellationToken cancellationToken)
    {
        var query = JoinQuery.Parse(entry);
        query.AddEnvironment(_environment);
        if (Validate(query) is { } fault)
        {
            throw new AutoJoinException(fault);
        }

        try
        {
            return await _providers[query.Provider].FindAsync(query, cancellationToken);
        }
        catch (Exception malformed) when (malformed is InvalidOperationException or FormatException)
        {
            // The response has a string that is not valid Unicode, or an invalid URL for the next page.
            throw new AutoJoinException($"discover-{query.Provider}: {malformed.Message}", malformed);
        }
    }

    /// <summary>Why an entry can never find an address; null if Praetor supports it. It sends no request.</summary>
    public string? Validate(string entry)
    {
        try
        {
            return Validate(JoinQuery.Parse(entry));
        }
        catch (AutoJoinException malformed)
        {
            return malformed.Message;
        }
    }

    private string? Validate(JoinQuery query) =>
        _providers.TryGetValue(query.Provider, out var provider)
            ? provider.Validate(query)
            : $"discover: unknown provider {query.Provider}; this version knows {string.Join(", ", _providers.Keys)}";
}
