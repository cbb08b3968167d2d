using Praetor.Dns.Questions;
using Praetor.Dns.Recursion;
using Praetor.ServerCalls;

namespace Praetor.Dns.Answers;

/// <summary>Creates responders with the current settings. Thread-safe.</summary>
internal sealed class ResponderSource(
    DnsSettings settings,
    IServerLink link,
    Recursors recursors,
    DnsMetrics metrics,
    TimeProvider time,
    Random random
)
{
    // Guards random: Random is not thread-safe. Each responder gets a seed from it.
    private readonly Lock _gate = new();

    // Replaced as a whole.
    private volatile Zones _zones = new(settings);

    /// <summary>A responder for one thread or connection.</summary>
    public Responder Create()
    {
        int seed;
        lock (_gate)
        {
            seed = random.Next();
        }

        return new Responder(_zones, link, recursors, metrics, time, new Random(seed));
    }

    /// <summary>Returns the same responder, or a new one if the settings have changed since it was created.</summary>
    public Responder Renew(Responder responder) => responder.Zones == _zones ? responder : Create();

    /// <summary>The time, for <see cref="Answered"/>.</summary>
    public long Now => time.GetTimestamp();

    /// <summary>Records the metrics of the response that the responder has just written.</summary>
    /// <param name="responder">The responder.</param>
    /// <param name="began">When its packet arrived.</param>
    public void Answered(Responder responder, long began)
    {
        if (responder.LastLookup is { } lookup)
        {
            metrics.Answered(lookup, responder.LastType, time.GetElapsedTime(began));
        }
    }

    /// <summary>Replaces the settings for future queries.</summary>
    public void Apply(DnsSettings changed) => _zones = new Zones(changed);
}
