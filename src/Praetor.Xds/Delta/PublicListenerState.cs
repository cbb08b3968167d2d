using Praetor.Xds.Resources;

namespace Praetor.Xds.Delta;

/// <summary>
/// Tracks whether a sidecar accepts its public listener, and chooses between that listener and its fallback. The fallback is
/// the last listener that the proxy has accepted on this stream, with the current intentions. Pure.
/// </summary>
/// <remarks>
/// After a rejection, the fallback is sent. The rendered listener is tried again after each later change of the proxy's
/// resources, because the cause may be gone. For example, a missing file may have been installed.
/// </remarks>
internal sealed class PublicListenerState
{
    // The listener in the unacknowledged response.
    private (XdsResource Listener, bool IsFallback)? _pending;
    private string? _lastSentVersion;
    private bool _isFallbackRejected;

    // Both describe the time since the rendered listener was last sent.
    private bool _hasChanged;
    private bool _hasSentFallback;

    /// <summary>The last public listener that the proxy has accepted; null if none is known.</summary>
    public XdsResource? Accepted { get; private set; }

    /// <summary>Why the proxy has rejected the rendered listener; null if it has not.</summary>
    public string? Rejection { get; private set; }

    /// <summary>Whether the proxy has rejected any fallback since it last accepted the rendered listener.</summary>
    public bool HasRejectedFallback { get; private set; }

    /// <summary>The listener to send while the rendered listener is rejected; null if there is none.</summary>
    public XdsResource? Fallback { get; set; }

    /// <summary>Whether the proxy accepts no listener with the current intentions.</summary>
    public bool IsFrozen => Rejection is not null && (Fallback is null || _isFallbackRejected);

    /// <summary>Returns the listener that the proxy should get next.</summary>
    public XdsResource Choose(XdsResource rendered) =>
        Rejection is not null && Fallback is { } fallback && !(_hasChanged && _hasSentFallback) ? fallback : rendered;

    /// <summary>Whether the listener is worth sending although the proxy has rejected the last response.</summary>
    public bool IsUntried(XdsResource chosen) => Rejection is not null && chosen.Version != _lastSentVersion;

    public void RecordChange() => _hasChanged = true;

    public void RecordSent(XdsResource listener, bool isFallback)
    {
        _pending = (listener, isFallback);
        _lastSentVersion = listener.Version;
        _hasSentFallback = isFallback;
        _hasChanged &= isFallback;
    }

    /// <summary>Records that the proxy has the rendered listener, or with null that it should have no public listener.</summary>
    public void RecordCurrent(XdsResource? rendered)
    {
        Accepted = rendered;
        Rejection = null;
        _isFallbackRejected = HasRejectedFallback = false;
    }

    /// <summary>Records the proxy's reply to a response with listeners.</summary>
    /// <param name="names">The names of all listeners in the response.</param>
    /// <param name="rejection">The proxy's whole message and its shortened form; null for an acknowledgement.</param>
    public void RecordReply(IReadOnlyList<string> names, (string Message, string Reason)? rejection)
    {
        if (_pending is not var (listener, isFallback))
        {
            return;
        }

        _pending = null;
        var reason = rejection is { } it && !BlamesOnlyOthers(it.Message, names, listener.Name) ? it.Reason : null;
        if (isFallback)
        {
            _isFallbackRejected = reason is not null;
            HasRejectedFallback |= _isFallbackRejected;
            Accepted = reason is null ? listener : Accepted;
        }
        else if (reason is null)
        {
            RecordCurrent(listener);
        }
        else
        {
            Rejection = reason;
        }
    }

    /// <summary>Envoy names the listeners that it rejects, and applies the other listeners of the response.</summary>
    private static bool BlamesOnlyOthers(string message, IReadOnlyList<string> names, string own) =>
        !message.Contains(own, StringComparison.Ordinal)
        && names.Any(it => message.Contains(it, StringComparison.Ordinal));
}
