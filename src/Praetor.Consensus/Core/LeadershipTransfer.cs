namespace Praetor.Consensus.Core;

/// <summary>
/// Transfers the leadership (thesis, 3.10). The leader stops accepting proposals, waits until the target has every
/// entry, and sends TimeoutNow. The transfer fails after an election timeout.
/// </summary>
internal sealed class LeadershipTransfer(RaftCore core)
{
    private TransferRequest? _request;
    private ServerId _target;
    private TimeSpan _giveUpAt;
    private bool _isTimeoutNowSent;

    public bool IsUnderWay => _request is not null;

    public void Begin(TransferRequest request, IReadOnlyDictionary<ServerId, Progress> followers)
    {
        var target = request.Target ?? MostUpToDateVoter(followers);
        if (
            IsUnderWay
            || target is null
            || !followers.ContainsKey(target.Value)
            || !core.Configuration.IsVoter(target.Value)
        )
        {
            core.End(request, IsUnderWay ? RequestEnd.Busy : RequestEnd.Rejected);
            return;
        }

        (_request, _target, _isTimeoutNowSent) = (request, target.Value, false);
        _giveUpAt = core.Now + core.Options.ElectionTimeout;
    }

    public void Tick()
    {
        if (_request is not null && core.Now >= _giveUpAt)
        {
            core.End(_request, RequestEnd.Busy);
            _request = null;
        }
    }

    public void Flush(IReadOnlyDictionary<ServerId, Progress> followers)
    {
        if (_request is null || _isTimeoutNowSent || !followers.TryGetValue(_target, out var target))
        {
            return;
        }

        if (target.Match == core.Log.Last)
        {
            _isTimeoutNowSent = true;
            core.Send(new RaftMessage.TimeoutNow(core.Self, _target, core.Term));
        }
    }

    /// <summary>Asks the most up-to-date voter to start an election, without waiting for the result.</summary>
    public void SendToSuccessor(IReadOnlyDictionary<ServerId, Progress> followers)
    {
        if (MostUpToDateVoter(followers) is { } successor)
        {
            core.Send(new RaftMessage.TimeoutNow(core.Self, successor, core.Term));
        }
    }

    /// <summary>
    /// Called when this server stops leading. The transfer counts as successful if TimeoutNow was sent.
    /// </summary>
    public void Lost()
    {
        if (_request is not null)
        {
            core.End(_request, _isTimeoutNowSent ? RequestEnd.Confirmed : RequestEnd.LeadershipLost);
            _request = null;
        }
    }

    /// <summary>In an idle cluster, a dead voter has every entry too. The latest response then decides.</summary>
    private ServerId? MostUpToDateVoter(IReadOnlyDictionary<ServerId, Progress> followers) =>
        followers
            .Where(it => core.Configuration.IsVoter(it.Key))
            .OrderByDescending(static it => (it.Value.Match.Value, it.Value.LastResponse))
            .Select(static it => (ServerId?)it.Key)
            .FirstOrDefault();
}
