using System.Text.Json.Nodes;

namespace Praetor.Demo;

/// <summary>
/// Measures how soon a demo button takes effect, and counts the shop's calls after the button was pressed. Thread-safe.
/// </summary>
/// <param name="action">The path of the button, such as <c>checkout/deny</c>.</param>
/// <param name="time">The measurement starts when the object is created.</param>
internal sealed class Experiment(string action, TimeProvider time)
{
    private readonly long _began = time.GetTimestamp();

    // Guards the results.
    private readonly Lock _gate = new();
    private TimeSpan? _effectAfter;
    private long _calls;
    private long _failed;
    private long _catalogCalls;
    private long _canaryCalls;

    /// <summary>Records the time of the effect. Only the first call counts.</summary>
    public void TookEffect()
    {
        lock (_gate)
        {
            _effectAfter ??= time.GetElapsedTime(_began);
        }
    }

    public void Observe(ShopCall call)
    {
        if (ShowsEffect(call))
        {
            TookEffect();
        }

        lock (_gate)
        {
            _calls++;
            _failed += call.Status == 200 ? 0 : 1;
            _catalogCalls += call.Service == "catalog" ? 1 : 0;
            _canaryCalls += call.Outcome == "catalog-v2" ? 1 : 0;
        }
    }

    public JsonObject ToJson()
    {
        lock (_gate)
        {
            return new JsonObject
            {
                ["action"] = action,
                ["milliseconds"] = _effectAfter is { } after ? Math.Ceiling(after.TotalMilliseconds) : null,
                ["calls"] = _calls,
                ["failed"] = _failed,
                ["catalogCalls"] = _catalogCalls,
                ["canaryCalls"] = _canaryCalls,
            };
        }
    }

    /// <summary>A broken instance responds with 500. The sidecar sends 503 once it has no instance left.</summary>
    private bool ShowsEffect(ShopCall call) =>
        (action, call.Service, call.Status)
            is
                ("payments/break", "payments", 503)
                or
                ("payments/repair", "payments", 200)
                or
                ("checkout/deny", "checkout", 403)
                or
                ("checkout/allow", "checkout", 200 or 502);
}
