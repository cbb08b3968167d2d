using Praetor.Agent.Membership;
using Praetor.Gossip.Serf;
using Praetor.Server.Coordinates;

namespace Praetor.Composition;

/// <summary>Lists the network coordinates of the alive servers in the WAN pool.</summary>
internal static class ServerCoordinates
{
    private const string Area = "wan";

    public static IReadOnlyList<ServerCoordinate> Collect(AgentPools pools)
    {
        if (pools.Wan is not { } wan)
        {
            return [];
        }

        var view = wan.View;
        return
        [
            .. from member in view.Members
            where member.Status == MemberStatus.Alive
            let place = member.Name == wan.Name ? view.Place : view.Places.GetValueOrDefault(member.Name)
            where place is not null
            select new ServerCoordinate
            {
                Member = member.Name,
                Datacenter = member.Tags.GetValueOrDefault("dc", ""),
                Area = Area,
                Coordinate = CoordinateConversion.ToRecord(place),
            },
        ];
    }
}
