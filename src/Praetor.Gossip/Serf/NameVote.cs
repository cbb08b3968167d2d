using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Serf;

/// <summary>
/// Counts the votes on a name that two members use. This member keeps the name only if a majority of the responses have
/// its address.
/// </summary>
internal sealed class NameVote
{
    private int _responses;
    private int _ours;

    /// <summary>Counts a response. A malformed response is ignored.</summary>
    public void Count(byte[]? payload, SerfOptions options)
    {
        if (SerfReader.TryDecode(payload) is SerfMessage.ConflictResponse { Member: var member })
        {
            _responses++;
            _ours += new GossipAddress(member.Address, member.Port).Plain() == options.Address ? 1 : 0;
        }
    }

    /// <summary>Adds <see cref="SerfEvent.NameLost"/> if this member has lost the vote.</summary>
    public void End(SerfEffects effects)
    {
        if (_ours < _responses / 2 + 1)
        {
            effects.Events.Add(new SerfEvent.NameLost(_ours, _responses));
        }
    }
}
