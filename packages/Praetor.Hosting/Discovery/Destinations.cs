using Microsoft.Extensions.ServiceDiscovery;

namespace Praetor.Hosting;

/// <summary>An address of a healthy instance, with its weight for the instance's current status.</summary>
internal sealed record Destination(Uri Address, int Weight);

/// <summary>A destination with the record of its recent requests.</summary>
internal sealed record Candidate(Uri Address, int Weight, InstanceRecord Record);

/// <summary>
/// The instances that a provider has found for a URL, and the choice among them. The provider passes this object to
/// <see cref="DiscoveryHandler"/> as a feature of its result. All members are thread-safe.
/// </summary>
/// <param name="all">The destinations, sorted by address.</param>
/// <param name="problem">If there are no destinations: a text that names the service and the reason.</param>
/// <param name="failures">The addresses that have recently failed.</param>
internal sealed class Destinations(Destination[] all, string problem, RecentFailures failures)
{
    private readonly bool _hasWeights = all.Any(it => it.Weight != all[0].Weight);
    private readonly Candidate[] _candidates =
    [
        .. all.Zip(
            failures.GetRecords(all.Select(it => it.Address)),
            (it, record) => new Candidate(it.Address, it.Weight, record)
        ),
    ];
    private int _isReported;
    private uint _requests = (uint)Random.Shared.Next();

    public Destination[] All => all;

    public string Problem => problem;

    /// <summary>Returns true only once, so that many failing requests log one warning.</summary>
    public bool TryMarkReported() => Interlocked.Exchange(ref _isReported, 1) == 0;

    /// <summary>Adds the addresses as endpoints too, for users of the resolver such as YARP.</summary>
    public void AddTo(IServiceEndpointBuilder endpoints)
    {
        endpoints.Features.Set(this);
        foreach (var destination in all)
        {
            endpoints.Endpoints.Add(ServiceEndpoint.Create(new UriEndPoint(destination.Address)));
        }
    }

    /// <summary>
    /// Prefers an instance that this request has not tried and that has not failed recently. If the request has tried
    /// all instances, it avoids only the last of them.
    /// </summary>
    public Candidate Choose(Uri[] tried)
    {
        var candidates = _candidates;
        if (tried.Length > 0)
        {
            candidates = Prefer(candidates, it => it.Address != tried[^1]);
            candidates = Prefer(candidates, it => !tried.Contains(it.Address));

            // A request has few attempts, which must be enough even if most instances have crashed.
            candidates = Prefer(candidates, static it => !it.Record.IsUnreachable);
        }

        candidates = ExcludeSuspects(candidates);

        return _hasWeights ? ChooseByWeight(candidates) : ChooseInTurn(candidates, isRetry: tried.Length > 0);
    }

    private static Candidate[] Prefer(Candidate[] candidates, Predicate<Candidate> isPreferred) =>
        !Array.TrueForAll(candidates, isPreferred) && Array.FindAll(candidates, isPreferred) is [_, ..] preferred
            ? preferred
            : candidates;

    /// <summary>
    /// Excludes at most half of the candidates. All instances can fail together, for example with their database, and
    /// idle streams can make all of them silent. Without the limit, one instance would then get all requests.
    /// </summary>
    private static Candidate[] ExcludeSuspects(Candidate[] candidates)
    {
        if (!Array.Exists(candidates, IsSuspect))
        {
            return candidates;
        }

        // Silence is the weakest evidence. Ranking it by the open requests spreads new streams evenly.
        var excluded = candidates
            .Where(IsSuspect)
            .OrderByDescending(static it => it.Record.IsUnreachable)
            .ThenByDescending(static it => it.Record.IsFailing ? it.Record.FailedAt : long.MinValue)
            .ThenByDescending(static it => it.Record.Pending)
            .Take(candidates.Length / 2);
        return [.. candidates.Except(excluded)];
    }

    private static bool IsSuspect(Candidate candidate) => candidate.Record.IsFailing || candidate.Record.IsSilent;

    private Candidate ChooseInTurn(Candidate[] candidates, bool isRetry)
    {
        // A retry does not advance the counter. Otherwise, the next request would start at the failing instance again.
        if (isRetry)
        {
            return candidates[Random.Shared.Next(candidates.Length)];
        }

        // The counter runs over all instances, of which at least half are candidates. As an index into the candidates,
        // it could miss one instance every time while two others are excluded alternately.
        while (true)
        {
            var next = _candidates[Interlocked.Increment(ref _requests) % _candidates.Length];
            if (candidates.Length == _candidates.Length || candidates.Contains(next))
            {
                return next;
            }
        }
    }

    private static Candidate ChooseByWeight(Candidate[] candidates)
    {
        var point = Random.Shared.NextInt64(candidates.Sum(it => (long)it.Weight));
        return Array.Find(candidates, it => (point -= it.Weight) < 0) ?? candidates[0];
    }
}
