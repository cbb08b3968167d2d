using System.Text.Json.Nodes;

namespace Praetor.Demo;

/// <summary>
/// Measures how soon a demo button takes effect, and counts the shop's calls after the button was pressed. Thread-safe.
/// </summary>
/// <param name="action">The path of the button, such as <c>checkout/deny</c>.</param>
/// <param name="time">The measurement starts when the object is created.</param>
internal sealed class Experiment(string action, TimeProvider time)
{
    // The sidecar alternates between two healthy instances, so such a run shows that only one instance is left.
    private const int FailoverCalls = 4;

    private readonly long _began = time.GetTimestamp();

    // Guards the results.
    private readonly Lock _gate = new();
    private TimeSpan? _effectAfter;
    private (TimeSpan Start, int Calls) _runOfSurvivor;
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
            if (action == "payments/break" && call.Service == "payments")
            {
                ObserveFailoverLocked(call);
            }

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

    /// <summary>The failover has happened at the first of several calls in a row that the other instance serves.</summary>
    private void ObserveFailoverLocked(ShopCall call)
    {
        if (call.Status != 200 || call.Outcome == ShopInstance.Breakable)
        {
            _runOfSurvivor = default;
        }
        else if (_runOfSurvivor.Calls == 0)
        {
            _runOfSurvivor = (time.GetElapsedTime(_began), 1);
        }
        else if (++_runOfSurvivor.Calls == FailoverCalls)
        {
            _effectAfter ??= _runOfSurvivor.Start;
        }
    }

    private bool ShowsEffect(ShopCall call) =>
        action switch
        {
            "payments/repair" => call.Outcome == ShopInstance.Breakable,
            "checkout/deny" => call is { Service: "checkout", Status: 403 },
            "checkout/allow" => call is { Service: "checkout", Status: 200 or 502 },
            _ => false,
        };
}
